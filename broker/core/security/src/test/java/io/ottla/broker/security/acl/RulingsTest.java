package io.ottla.broker.security.acl;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.net.session.Principal;
import io.ottla.controller.access.Acl;
import io.ottla.controller.access.AclBook;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.access.Ruling;
import io.ottla.wire.io.Uuid;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the cache of rulings on clients and resources. */
class RulingsTest {
    private static final AclBook ACLS =
            AclBook.EMPTY.plus(new Uuid(1, 1), new Acl((byte) 2, "t", Acl.LITERAL, "User:a", "*", (byte) 4, Acl.ALLOW));

    private final Rulings rulings = new Rulings();
    /** The topics for which the ACLs were searched. */
    private final List<String> searched = new ArrayList<>();

    private static Rulings.Question question(String user, String topic) {
        return new Rulings.Question(
                new Principal("User", user),
                InetAddress.getLoopbackAddress(),
                Operation.WRITE,
                ResourceKind.TOPIC,
                topic);
    }

    private Ruling write(AclBook acls, String user, String topic) {
        return rulings.ruling(acls, question(user, topic), () -> {
            searched.add(topic);
            return acls == ACLS && user.equals("a") ? Ruling.ACL_ALLOWS : Ruling.NO_ACL_ALLOWS;
        });
    }

    @Test
    void theAclsAreSearchedOnceForEachClientAndTopic() {
        for (int request = 0; request < 3; request++) {
            assertThat(write(ACLS, "a", "t")).isEqualTo(Ruling.ACL_ALLOWS);
            assertThat(write(ACLS, "b", "t")).isEqualTo(Ruling.NO_ACL_ALLOWS);
        }
        assertThat(searched).containsExactly("t", "t");
    }

    @Test
    void changedAclsEndAllRulings() {
        assertThat(write(ACLS, "a", "t")).isEqualTo(Ruling.ACL_ALLOWS);
        assertThat(write(AclBook.EMPTY, "a", "t")).isEqualTo(Ruling.NO_ACL_ALLOWS);
        assertThat(write(ACLS, "a", "t")).isEqualTo(Ruling.ACL_ALLOWS);
        assertThat(searched).hasSize(3);
    }

    @Test
    void theNumberOfRememberedRulingsIsLimited() {
        for (int topic = 0; topic <= Rulings.RULINGS_MAX; topic++) {
            write(ACLS, "a", "t" + topic);
        }
        searched.clear();
        write(ACLS, "a", "t" + Rulings.RULINGS_MAX);
        write(ACLS, "a", "t0");
        assertThat(searched).containsExactly("t0");
    }

    /** Java's maps search keys with the same hash one after the other, unless the keys have an order. */
    @Test
    void questionsWithTheSameHashHaveAnOrder() {
        Rulings.Question one = question("a", "Aa");
        Rulings.Question other = question("a", "BB");
        assertThat(one).hasSameHashCodeAs(other).isLessThan(other);
    }

    @Test
    void rulingsOnVeryLongNamesAreNotRemembered() {
        String name = "t".repeat(Rulings.NAME_CHARS_MAX + 1);
        write(ACLS, "a", name);
        write(ACLS, "a", name);
        assertThat(searched).hasSize(2);
    }
}
