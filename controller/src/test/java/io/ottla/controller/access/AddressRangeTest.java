package io.ottla.controller.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.kafka.server.authorizer.internals.CidrUtils;
import org.junit.jupiter.api.Test;

/**
 * Compares the spellings of ranges with Kafka's parser. Each IPv6 address here begins with a digit, a colon or a bracket,
 * so that Kafka's parser does not take it for a name to look up.
 */
class AddressRangeTest {
    private static final List<String> ADDRESSES = List.of("""
        10.0.0.1 010.000.0.01 0010.0.0.1 10.0.1 10.0.0.256 10.0.0.1. 0x0a.0.0.1 10.0.0.1%1 [10.0.0.1] *
        :: ::1 ::00001 ::10000 1:: :1 1: ::: 1::2::3 ::g [::1] [::1 ::1] ::1% ::1%1 [::1%1] 2001:DB8::1
        1:2:3:4:5:6:7 1:2:3:4:5:6:7:8 1:2:3:4:5:6:7:8:9 1:2:3:4:5:6:7:: 1:2:3:4::5:6:7:8 ::2:3:4:5:6:7:8
        ::10.0.0.1 ::0010.0.0.1 ::10.0.1 ::10.0.0.256 ::10.0.0.1:1 1:2:3:4:5:6:10.0.0.1 1:2:3:4:5:6:7:10.0.0.1
        ::ffff:10.0.0.1 ::ffff:a00:1 ::ffff:0:0 1::ffff:10.0.0.1""".split("\\s+"));

    private static final List<String> PREFIX_LENGTHS =
            List.of("", "0", "8", "08", "008", "+8", "-0", "-1", " 8", "8/8", "31", "32", "33", "127", "128", "129");

    private static final List<String> CLIENTS =
            List.of("10.0.0.1", "10.0.0.2", "255.0.0.1", "::1", "::2", "::a00:1", "2001:db8::1", "ffff::1");

    private static List<String> hosts() {
        return ADDRESSES.stream()
                .flatMap(address -> PREFIX_LENGTHS.stream().map(length -> address + "/" + length))
                .toList();
    }

    @Test
    void theSameSpellingsAreValidAsInKafka() {
        assertThat(hosts().stream().filter(Hosts::isRange))
                .containsExactlyElementsOf(hosts().stream()
                        .filter(AddressRangeTest::isValidInKafka)
                        .toList());
    }

    @Test
    void eachSpellingMatchesTheSameClientsAsInKafka() {
        for (String host : hosts()) {
            var acl = new Acl(
                    ResourceKind.TOPIC.code(), "t", Acl.LITERAL, "User:a", host, Operation.READ.code(), Acl.ALLOW);
            AclBook book = AclBook.of(List.of(acl));
            for (String client : CLIENTS) {
                Ruling ruling = book.ruling(Asker.at("User:a", client), Operation.READ, ResourceKind.TOPIC, "t");
                assertThat(ruling.isAllowed())
                        .as("%s in %s", client, host)
                        .isEqualTo(CidrUtils.isInRange(client, host));
            }
        }
    }

    private static boolean isValidInKafka(String host) {
        try {
            CidrUtils.validate(host);
            return true;
        } catch (IllegalArgumentException invalid) {
            return false;
        }
    }
}
