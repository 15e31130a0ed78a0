package io.ottla.broker.mirror.transfer.stock;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.ottla.controller.access.Acl;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A copy is exposed if it gains readers, since the ACLs of its original stay behind. */
class ExposureTest {
    private static final Acl ALL_MAY_READ = read(Acl.ALLOW, "*", Acl.LITERAL, "*");

    private static Acl read(byte permission, String user, byte patternType, String name) {
        return new Acl(
                ResourceKind.TOPIC.code(), name, patternType, "User:" + user, "*", Operation.READ.code(), permission);
    }

    private static Exposure between(List<Acl> there, List<Acl> here) {
        return new Exposure(there, here, true, (_, _) -> false);
    }

    private static Optional<String> ofOrders(List<Acl> there, List<Acl> here) {
        return between(there, here).of("orders", "orders");
    }

    @Test
    void aCopyWithoutAclsIsExposedIfItsOriginalWasClosed() {
        assertThat(ofOrders(List.of(read(Acl.ALLOW, "ann", Acl.PREFIXED, "ord")), List.of()))
                .hasValueSatisfying(sentence -> assertThat(sentence).contains("open to all users"));
        assertThat(ofOrders(List.of(read(Acl.ALLOW, "ann", Acl.LITERAL, "ord")), List.of()))
                .isEmpty();
        assertThat(ofOrders(List.of(ALL_MAY_READ), List.of())).isEmpty();
    }

    @Test
    void aDenialMustHoldForTheCopyByAnyPattern() {
        List<Acl> there = List.of(read(Acl.DENY, "bob", Acl.PREFIXED, "o"));

        assertThat(ofOrders(there, List.of(ALL_MAY_READ, read(Acl.DENY, "eve", Acl.LITERAL, "orders"))))
                .hasValueSatisfying(sentence -> assertThat(sentence).startsWith("User:bob may be able to read"));
        assertThat(ofOrders(there, List.of(ALL_MAY_READ, read(Acl.DENY, "bob", Acl.LITERAL, "orders"))))
                .isEmpty();
        assertThat(ofOrders(there, List.of(ALL_MAY_READ, read(Acl.DENY, "*", Acl.PREFIXED, "orders"))))
                .isEmpty();
    }

    @Test
    void aLostDenialExposesNothingWhileNobodyMayReadTheCopy() {
        assertThat(ofOrders(
                        List.of(read(Acl.DENY, "bob", Acl.LITERAL, "orders")),
                        List.of(read(Acl.DENY, "eve", Acl.LITERAL, "orders"))))
                .isEmpty();
    }

    @Test
    void tenTimesTheTopicsAndDenialsTakeTenTimesTheWork() {
        // The first run only warms up.
        bytesFor(20);
        long usual = bytesFor(20);

        assertThat(bytesFor(200)).isLessThan(15 * usual);
    }

    /** Each topic has a denial of its own, and shares as many denials as there are topics. */
    private static long bytesFor(int topics) {
        List<Acl> acls = new ArrayList<>(List.of(ALL_MAY_READ));
        for (int index = 1_000; index < 1_000 + topics; index++) {
            acls.add(read(Acl.DENY, "user" + index, Acl.PREFIXED, "topic"));
            acls.add(read(Acl.DENY, "eve", Acl.LITERAL, "topic" + index));
        }
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        Exposure exposure = between(acls, acls);
        for (int index = 1_000; index < 1_000 + topics; index++) {
            assertThat(exposure.of("topic" + index, "topic" + index)).isEmpty();
        }
        return threads.getCurrentThreadAllocatedBytes() - before;
    }
}
