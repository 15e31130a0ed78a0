package io.ottla.controller.configdef;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RackRangesTest {
    private static final BrokerConfigs BROKER = BrokerConfigs.of(Map.of(
            "node.id", "1",
            "process.roles", "broker,controller",
            "controller.listener.names", "CONTROLLER",
            "controller.quorum.voters", "1@localhost:9093",
            "listeners", "PLAINTEXT://:9092,CONTROLLER://:9093"));

    @ParameterizedTest
    @CsvSource({
        "10.9.0.1, wide",
        "10.1.255.255, a",
        "10.1.0.7, host",
        "11.0.0.1,",
        "fd00:1::7, eu:1/b",
        "fd00:2::7, six",
        "::ffff:10.1.0.1, a"
    })
    void theLongestPrefixWins(String address, String rack) throws UnknownHostException {
        RackRanges ranges =
                RackRanges.parse("10.0.0.0/8:wide, 10.1.0.7/32:host,10.1.0.0/16 : a,::/0:six,fd00:1::/48:eu:1/b,");

        assertThat(ranges.rackOf(InetAddress.getByName(address).getAddress())).isEqualTo(Optional.ofNullable(rack));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "10.0.0.1:a | is not a range with its prefix length",
                "10.0.0.0/8: | is not a range with its prefix length",
                "10.0.0.0/8=a | is not a range with its prefix length",
                "10.0.0.0/33:a | is not a range of IP addresses",
                "example.org/8:a | is not a range of IP addresses",
                "10.1.0.0/16:a 10.2.0.0/16:b | lacks a comma",
                "10.0.0.0/8:a,10.1.2.3/8:b | is in two racks"
            })
    void aWrongChangeIsRefusedWithItsCause(String text, String cause) {
        assertThatThrownBy(() -> DynamicBrokerCheck.check(Map.of(RackRanges.KEY, text), false, BROKER))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContainingAll(RackRanges.KEY, cause);
    }

    @Test
    void theRangesCanBeSetForAllBrokers() {
        Map<String, String> change = Map.of(RackRanges.KEY, "10.0.0.0/8:a");

        DynamicBrokerCheck.check(change, false, BROKER);

        assertThat(BROKER.withDynamicOfAll(change).given()).containsAllEntriesOf(change);
    }

    /** Kafka stores any value of a key that it does not know. */
    @Test
    void aStoredWrongValueIsIgnored() {
        assertThat(BROKER.withDynamicOfAll(Map.of(RackRanges.KEY, "a")).given()).doesNotContainKey(RackRanges.KEY);
    }
}
