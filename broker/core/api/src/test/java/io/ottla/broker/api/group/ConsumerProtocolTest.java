package io.ottla.broker.api.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.DecidingController;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.ConsumerGroupDescribeRequest;
import io.ottla.wire.message.ConsumerGroupHeartbeatRequest;
import io.ottla.wire.record.metadata.FeatureLevelRecord;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests the two ways to switch off the consumer protocol (KIP-848): by the setting {@code
 * group.coordinator.rebalance.protocols}, and by level 0 of the feature {@code group.version}.
 */
class ConsumerProtocolTest {
    private final DecidingController controller = new DecidingController(BrokerConfigs.of(Map.of()));

    private void finalise(int level) {
        controller.apply(new FeatureLevelRecord().name("group.version").featureLevel((short) level));
    }

    private void assertRefusal(boolean enabled, ErrorCode refusal) {
        ConsumerProtocol protocol = new ConsumerProtocol(enabled, controller::image);
        assertThat(new ConsumerGroupHeartbeatHandler(null, protocol, null).refusal(new ConsumerGroupHeartbeatRequest()))
                .isEqualTo(refusal);
        assertThat(new ConsumerGroupDescribeHandler(null, protocol).refusal(new ConsumerGroupDescribeRequest()))
                .isEqualTo(refusal);
    }

    @Test
    void theProtocolIsOnWithTheSettingAndLevelOne() {
        finalise(1);
        assertRefusal(true, ErrorCode.NONE);
    }

    @Test
    void aSettingSwitchesTheProtocolOff() {
        finalise(1);
        assertRefusal(false, ErrorCode.UNSUPPORTED_VERSION);
    }

    @Test
    void aFeatureLevelOfZeroSwitchesTheProtocolOffAtRuntime() {
        finalise(1);
        finalise(0);
        assertRefusal(true, ErrorCode.UNSUPPORTED_VERSION);
    }
}
