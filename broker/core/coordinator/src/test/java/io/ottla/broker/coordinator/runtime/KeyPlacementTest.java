package io.ottla.broker.coordinator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a group id or transactional id belongs to the same partition as in Kafka. */
class KeyPlacementTest {
    /** The hash of the last key is {@link Integer#MIN_VALUE}, whose absolute value is too large for an {@code int}. */
    @ParameterizedTest
    @ValueSource(strings = {"", "group", "console-consumer-12345", "\u00e4\u4e2d", "polygenelubricants"})
    void aKeyHasTheSamePartitionAsInKafka(String key) {
        assertThat(KeyPlacement.partitionOf(key, 50)).isEqualTo(Utils.abs(key.hashCode()) % 50);
    }
}
