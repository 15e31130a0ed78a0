package io.ottla.broker.api.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.DecidingController;
import io.ottla.broker.api.TurnedOff;
import io.ottla.broker.net.LogLines;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.image.ClusterImage;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.StreamsGroupDescribeRequest;
import io.ottla.wire.message.StreamsGroupHeartbeatRequest;
import io.ottla.wire.record.metadata.FeatureLevelRecord;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Streams groups need both their entry in {@code group.coordinator.rebalance.protocols} and {@code streams.version}. */
class StreamsProtocolTest {
    @ParameterizedTest
    @CsvSource({"false, group.coordinator.rebalance.protocols", "true, --feature streams.version=1"})
    void onlyTheFirstRefusalLogsTheStep(boolean enabled, String step) {
        StreamsProtocol protocol = new StreamsProtocol(enabled, () -> ClusterImage.empty("cluster"));
        try (LogLines log = new LogLines(TurnedOff.class.getName())) {
            protocol.refusal();
            protocol.refusal();
            assertThat(log.warnings()).singleElement().asString().contains(step);
        }
    }

    @ParameterizedTest
    @CsvSource({"true, 1, NONE", "false, 1, UNSUPPORTED_VERSION", "true, 0, UNSUPPORTED_VERSION"})
    void theSettingAndTheFeatureEachSwitchTheProtocolOff(boolean enabled, short level, ErrorCode refusal) {
        DecidingController controller = new DecidingController(BrokerConfigs.of(Map.of()));
        controller.apply(new FeatureLevelRecord().name("streams.version").featureLevel(level));
        StreamsProtocol protocol = new StreamsProtocol(enabled, controller::image);

        assertThat(new StreamsGroupHeartbeatHandler(null, protocol).refusal(new StreamsGroupHeartbeatRequest()))
                .isEqualTo(refusal);
        assertThat(new StreamsGroupDescribeHandler(null, protocol).refusal(new StreamsGroupDescribeRequest()))
                .isEqualTo(refusal);
    }
}
