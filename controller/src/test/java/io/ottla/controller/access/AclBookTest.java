package io.ottla.controller.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.wire.io.Uuid;
import java.net.InetAddress;
import java.net.UnknownHostException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests ACLs with IPv6 addresses, ACLs with unknown codes, and the replacement and removal of ACLs. */
class AclBookTest {
    private static final Uuid FIRST = new Uuid(0, 1);
    private static final Uuid SECOND = new Uuid(0, 2);

    private static Acl read(String host) {
        return new Acl(ResourceKind.TOPIC.code(), "t", Acl.LITERAL, "User:a", host, Operation.READ.code(), Acl.ALLOW);
    }

    private static Acl rule(Operation operation, byte permission) {
        return new Acl(ResourceKind.TOPIC.code(), "t", Acl.LITERAL, "User:a", "*", operation.code(), permission);
    }

    private static boolean mayRead(AclBook book, String address) {
        return may(book, address, Operation.READ);
    }

    private static boolean may(AclBook book, String address, Operation operation) {
        return book.ruling(new Asker("User:a", address), operation, ResourceKind.TOPIC, "t")
                .isAllowed();
    }

    /**
     * Java writes the address {@code ::1} as {@code 0:0:0:0:0:0:0:1}. Kafka compares the texts, so an ACL for {@code
     * ::1} matches no client there. Ottla compares the addresses.
     */
    @ParameterizedTest
    @ValueSource(strings = {"::1", "0:0:0:0:0:0:0:1", "2001:DB8::0042:1", "2001:db8::", "fe80:0:0:1:2:3:4:5"})
    void anAddressOfVersion6MatchesInEachOfItsForms(String host) throws UnknownHostException {
        AclBook book = AclBook.EMPTY.plus(FIRST, read(host));

        assertThat(mayRead(book, InetAddress.getByName(host).getHostAddress())).isTrue();
        assertThat(mayRead(book, "0:0:0:0:0:0:0:2")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {":", ":::", "1:2", "g::1", "12345::", "1:2:3:4:5:6:7:8:9", "::ffff:10.0.0.1"})
    void aHostThatIsNoValidAddressMatchesNobody(String host) {
        assertThat(mayRead(AclBook.EMPTY.plus(FIRST, read(host)), "10.0.0.1")).isFalse();
    }

    @Test
    void anAclStoredTwiceAppliesUntilBothCopiesAreRemoved() {
        AclBook both = AclBook.EMPTY.plus(FIRST, read("*")).plus(SECOND, read("*"));

        assertThat(mayRead(both.minus(FIRST), "10.0.0.1")).isTrue();
        assertThat(mayRead(both.minus(FIRST).minus(SECOND), "10.0.0.1")).isFalse();
    }

    @Test
    void eachOfSeveralDenialsForOneClientAndResourceApplies() {
        AclBook book = AclBook.EMPTY
                .plus(FIRST, rule(Operation.READ, Acl.DENY))
                .plus(SECOND, rule(Operation.WRITE, Acl.DENY))
                .plus(new Uuid(0, 3), rule(Operation.ALL, Acl.ALLOW));

        assertThat(may(book, "10.0.0.1", Operation.READ)).isFalse();
        assertThat(may(book, "10.0.0.1", Operation.WRITE)).isFalse();
        assertThat(may(book, "10.0.0.1", Operation.DELETE)).isTrue();
    }

    @Test
    void anAclUnderAKnownIdReplacesTheOldOne() {
        AclBook book = AclBook.EMPTY.plus(FIRST, read("10.0.0.1")).plus(FIRST, read("10.0.0.2"));

        assertThat(mayRead(book, "10.0.0.1")).isFalse();
        assertThat(mayRead(book, "10.0.0.2")).isTrue();
    }

    /**
     * Another version of the controller can write ACLs with codes that this version does not know. In these examples,
     * only the operation 2 (ALL) and the pattern type 3 (LITERAL) are known.
     *
     * <p>Allowed operations are kept as bits. In Java, {@code 1 << 34} equals {@code 1 << 2}. So the operations 34, 66
     * and -30 could count as ALL by mistake.
     */
    @ParameterizedTest
    @CsvSource({"34, 3", "66, 3", "-30, 3", "0, 3", "2, 9"})
    void anAclWithAnUnknownCodeNeitherAllowsNorDenies(byte operation, byte patternType) {
        byte topic = ResourceKind.TOPIC.code();
        Acl allowed = new Acl(topic, "t", patternType, "User:a", "*", operation, Acl.ALLOW);
        Acl denied = new Acl(topic, "t", patternType, "User:a", "*", operation, Acl.DENY);

        AclBook book = AclBook.EMPTY.plus(FIRST, allowed);
        for (Operation each : Operation.values()) {
            assertThat(may(book, "10.0.0.1", each)).as("%s", each).isFalse();
            assertThat(book.mayWithAny(new Asker("User:a", "10.0.0.1"), each, ResourceKind.TOPIC))
                    .as("%s of any topic", each)
                    .isFalse();
        }
        assertThat(mayRead(book.plus(SECOND, read("*")).plus(FIRST, denied), "10.0.0.1"))
                .isTrue();
        assertThat(book.minus(FIRST)).isEqualTo(AclBook.EMPTY);
    }
}
