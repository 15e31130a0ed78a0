package io.ottla.broker.coordinator.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.wire.message.ConsumerGroupHeartbeatRequest;
import io.ottla.wire.message.ConsumerGroupHeartbeatResponse;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the heartbeat interval that members of a consumer group are told. */
class ConsumerHeartbeatIntervalTest {
    private final MachineRun run = new MachineRun(1);

    @Test
    void theIntervalIsShortOnlyWhileATargetHasToWait() {
        assertThat(intervalOfJoining("a")).isEqualTo(5_000);
        assertThat(intervalOfJoining("b")).isEqualTo(1_000);
        run.advance(999);
        assertThat(intervalOfJoining("b")).isEqualTo(1_000);
        run.advance(1);
        assertThat(intervalOfJoining("b")).isEqualTo(5_000);
    }

    private int intervalOfJoining(String memberId) {
        var request = new ConsumerGroupHeartbeatRequest()
                .groupId("g")
                .memberId(memberId)
                .rebalanceTimeoutMs(1_000)
                .subscribedTopicNames(List.of("t"))
                .topicPartitions(List.of());
        return ((ConsumerGroupHeartbeatResponse) run.ask(1, request)).heartbeatIntervalMs();
    }
}
