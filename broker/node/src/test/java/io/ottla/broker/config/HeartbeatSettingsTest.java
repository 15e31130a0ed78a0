package io.ottla.broker.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.node.NodeConfigs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which brokers send frequent heartbeats and ask for a short session. */
class HeartbeatSettingsTest {
    @ParameterizedTest
    @CsvSource({
        "num.partitions, 1, 500, true",
        "broker.heartbeat.interval.ms, 200, 200, true",
        "broker.heartbeat.interval.ms, 2000, 2000, false",
        "broker.session.timeout.ms, 9000, 2000, false"
    })
    void givenValuesHoldInACluster(String key, String value, int intervalMs, boolean isShort) {
        NodeConfig settings = NodeConfigs.builder()
                .set("listeners", "PLAINTEXT://localhost:9092,CONTROLLER://localhost:9093")
                .set("controller.quorum.voters", "1@localhost:9093,2@localhost:9193")
                .set(key, value)
                .build();

        assertThat(HeartbeatSettings.of(settings)).isEqualTo(new HeartbeatSettings(intervalMs, isShort));
    }

    @Test
    void aSingleNodeKeepsKafkasInterval() {
        assertThat(HeartbeatSettings.of(NodeConfigs.builder().build())).isEqualTo(new HeartbeatSettings(2_000, false));
    }
}
