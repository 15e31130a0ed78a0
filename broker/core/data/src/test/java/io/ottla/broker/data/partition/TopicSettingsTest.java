package io.ottla.broker.data.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.storage.retention.Retention;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which value counts if two settings contradict each other. */
class TopicSettingsTest {
    private static int segmentBytes(Map<String, String> topic) {
        BrokerConfigs broker = BrokerConfigs.of(Map.of("log.segment.bytes", "2097152"));
        return TopicSettings.of(broker.topicValues(topic)).log().segments().bytes();
    }

    /** Kafka's tests of Streams set {@code internal.segment.bytes} to get very small segments. */
    @Test
    void internalSegmentBytesOverridesSegmentBytes() {
        assertThat(segmentBytes(Map.of())).isEqualTo(2_097_152);
        assertThat(segmentBytes(Map.of("segment.bytes", "1048576"))).isEqualTo(1_048_576);
        assertThat(segmentBytes(Map.of("segment.bytes", "1048576", "internal.segment.bytes", "1000")))
                .isEqualTo(1_000);
    }

    @Test
    void aTopicsMaxDecompressedMessageBytesOverridesTheBrokers() {
        BrokerConfigs broker = BrokerConfigs.of(Map.of("max.decompressed.message.bytes", "5000"));
        assertThat(TopicSettings.of(broker.topicValues(Map.of()))
                        .batches()
                        .unpacking()
                        .recordBytesMax())
                .isEqualTo(5_000);
        assertThat(TopicSettings.of(broker.topicValues(Map.of("max.decompressed.message.bytes", "7000")))
                        .batches()
                        .unpacking()
                        .recordBytesMax())
                .isEqualTo(7_000);
    }

    @ParameterizedTest
    @CsvSource({"promoting, -1", "promoted, 7"})
    void retentionWaitsForTheEndOfARestore(String state, long limit) {
        Map<String, String> topic = Map.of(
                "retention.ms", "7",
                "retention.bytes", "7",
                "ottla.mirror.source", "BACKUP,1000000,5,AAAAAAAAAAcAAAAAAAAABw,cluster",
                "ottla.mirror.state", state);

        assertThat(TopicSettings.of(BrokerConfigs.of(Map.of()).topicValues(topic))
                        .log()
                        .retention())
                .isEqualTo(new Retention(limit, limit));
    }
}
