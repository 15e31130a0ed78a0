package io.ottla.broker.console.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.ottla.controller.access.AccessPolicy;
import io.ottla.controller.access.Acl;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests who may read or write the topic {@code pay.cards}. */
class TopicUsersTest {
    private static Acl acl(String user, byte permission, Operation operation, String prefix, String host) {
        return new Acl(
                ResourceKind.TOPIC.code(), prefix, Acl.PREFIXED, "User:" + user, host, operation.code(), permission);
    }

    private static List<String> rows(boolean allowWithoutAcl, Acl... acls) {
        return new TopicUsers(new AccessPolicy(Set.of("User:root"), allowWithoutAcl), List.of(acls), "pay.cards")
                .rows().stream()
                        .map(row -> row.toString().replaceAll("\"\\w+\":|[{}\"]|User:", ""))
                        .toList();
    }

    @Test
    void deadLettersHaveOnlyReadersOfTheirSource() {
        List<Acl> acls = List.of(
                acl("*", Acl.ALLOW, Operation.READ, "dlq.", "*"), acl("ann", Acl.ALLOW, Operation.READ, "pay.", "*"));

        assertThat(new TopicUsers(new AccessPolicy(Set.of(), false), acls, "dlq.of.pay.cards").rows())
                .singleElement()
                .asString()
                .contains("User:ann");
    }

    @Test
    void onlyUsersWithARightAreListed() {
        assertThat(rows(
                        true,
                        acl("ann", Acl.ALLOW, Operation.ALL, "pay.", "*"),
                        acl("ann", Acl.DENY, Operation.WRITE, "pay.c", "192.0.2.7"),
                        acl("bob", Acl.ALLOW, Operation.ALL, "ship.", "*"),
                        acl("eve", Acl.ALLOW, Operation.DESCRIBE, "p", "*")))
                .containsExactly("ann,ALL,SOME,false", "root,ALL,ALL,true");
    }

    @Test
    void aRightOfAllUsersIsListedWithItsExceptions() {
        assertThat(rows(true)).containsExactly("*,ALL,ALL,false", "root,ALL,ALL,true");
        assertThat(rows(
                        false,
                        acl("*", Acl.ALLOW, Operation.READ, "p", "*"),
                        acl("eve", Acl.DENY, Operation.ALL, "p", "*")))
                .containsExactly("*,ALL,NONE,false", "eve,NONE,NONE,false", "root,ALL,ALL,true");
    }

    @Test
    void aDenialForARangeEndsTheGrantsInsideIt() {
        assertThat(rows(
                        false,
                        acl("ann", Acl.ALLOW, Operation.ALL, "p", "10.1.0.0/16"),
                        acl("ann", Acl.DENY, Operation.WRITE, "p", "10.0.0.0/8")))
                .containsExactly("ann,SOME,NONE,false", "root,ALL,ALL,true");
    }

    @Test
    void rangesThatCoverAllAddressesCountAsAll() {
        assertThat(rows(
                        false,
                        acl("ann", Acl.ALLOW, Operation.READ, "p", "0.0.0.0/1"),
                        acl("ann", Acl.ALLOW, Operation.READ, "p", "128.0.0.0/1"),
                        acl("ann", Acl.ALLOW, Operation.READ, "p", "::/0"),
                        acl("ann", Acl.ALLOW, Operation.WRITE, "p", "10.0.0.0/33")))
                .containsExactly("ann,ALL,NONE,false", "root,ALL,ALL,true");
    }

    @Test
    void aGrantCountsWhereverTheDenialsForAllUsersLeaveAnAddress() {
        assertThat(rows(
                        false,
                        acl("*", Acl.DENY, Operation.ALL, "p", "10.0.0.0/9"),
                        acl("*", Acl.DENY, Operation.ALL, "p", "10.192.0.0/10"),
                        acl("*", Acl.DENY, Operation.WRITE, "p", "10.128.0.0/10"),
                        acl("ann", Acl.ALLOW, Operation.ALL, "p", "10.0.0.0/8"),
                        acl("bob", Acl.ALLOW, Operation.ALL, "p", "10.200.0.1")))
                .containsExactly("ann,SOME,NONE,false", "root,ALL,ALL,true");
    }

    @Test
    void theEndsOfRangesLeadToNoAddressThatAClientCannotHave() {
        assertThat(rows(
                        false,
                        acl("ann", Acl.ALLOW, Operation.READ, "p", "0.0.0.0/0"),
                        acl("ann", Acl.ALLOW, Operation.READ, "p", "::/0"),
                        acl("ann", Acl.ALLOW, Operation.WRITE, "p", "::fffe:0:0/96")))
                .containsExactly("ann,ALL,SOME,false", "root,ALL,ALL,true");
    }

    @Test
    void tenTimesTheUsersAndRangesTakeTenTimesTheWork() {
        // The first run only warms up.
        bytesForRows(30);
        long usual = bytesForRows(30);

        assertThat(bytesForRows(300)).isLessThan(15 * usual);
    }

    /** Each user has a range, and there are as many ranges for all users. */
    private static long bytesForRows(int users) {
        List<Acl> acls = new ArrayList<>();
        for (int user = 0; user < users; user++) {
            String network = user / 256 + "." + user % 256 + ".0/24";
            acls.add(acl("u" + user, Acl.ALLOW, Operation.ALL, "p", "10." + network));
            acls.add(acl("*", user % 2 == 0 ? Acl.ALLOW : Acl.DENY, Operation.READ, "p", "11." + network));
        }
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        assertThat(rows(false, acls.toArray(Acl[]::new))).hasSize(users + 2);
        return threads.getCurrentThreadAllocatedBytes() - before;
    }
}
