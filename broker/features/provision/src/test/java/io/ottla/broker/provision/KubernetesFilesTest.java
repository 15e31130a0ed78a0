package io.ottla.broker.provision;

import static io.ottla.broker.provision.Resources.read;
import static io.ottla.broker.provision.Resources.topic;
import static io.ottla.broker.provision.Resources.user;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A file that Kubernetes has taken means the same here. */
class KubernetesFilesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            preallocate      | no                        | false
            preallocate      | ON                        | true
            preallocate      | "no"                      | no
            retention.ms     | 604_800_000               | 604800000
            retention.ms     | "604_800_000"             | 604_800_000
            retention.ms     | 1e9                       | 1000000000
            retention.ms     | 604800000.0               | 604800000
            retention.ms     | -1.0                      | -1
            retention.ms     | 1.5                       | 1.5
            retention.ms     | 9_223_372_036_854_775_807 | 9223372036854775807
            segment.bytes    | 0x10_0000                 | 1048576
            compression.type | off                       | off
            """)
    void aPlainValueIsReadByTheTypeOfItsKey(String key, String written, String value) {
        assertThat(read(topic("a", "config: {" + key + ": " + written + "}"))
                        .topics()
                        .getFirst()
                        .config())
                .contains(Map.of(key, value));
    }

    @ParameterizedTest
    @CsvSource({"0100, 64 or 100", "600.000, 600 or 600000", "9e18, rounded"})
    void anAmbiguousNumberIsRefused(String written, String cause) {
        assertThatThrownBy(() -> read(topic("a", "config: {retention.ms: " + written + "}")))
                .hasMessageContainingAll("f, line 1: retention.ms is " + written, cause);
    }

    @Test
    void countsAndQuotasHaveTheSameSpellings() {
        assertThat(read(topic("a", "partitions: 3.0") + user("b", "quotas: {producerByteRate: 1_024}")))
                .isEqualTo(read(topic("a", "partitions: 3") + user("b", "quotas: {producerByteRate: 1024}")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"v1beta1", "v1alpha1"})
    void olderVersionsOfStrimziAreRead(String version) {
        String resources = topic("a", "partitions: 3") + user("b", "quotas: {}");

        assertThat(read(resources.replaceAll("v1\\w*", version))).isEqualTo(read(resources));
    }
}
