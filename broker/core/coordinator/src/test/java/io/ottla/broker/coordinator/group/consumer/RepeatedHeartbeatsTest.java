package io.ottla.broker.coordinator.group.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.coordinator.group.consumer.state.MemberState;
import io.ottla.wire.message.ConsumerGroupHeartbeatRequest;
import org.junit.jupiter.api.Test;

/** Tests that a repeated heartbeat changes nothing, in any state of its member. A {@link Script} plays the members. */
class RepeatedHeartbeatsTest {
    private final Script script = new Script().topic("foo", 4);

    private void assertRepeatable(String memberId, ConsumerGroupHeartbeatRequest request) {
        script.send(memberId, request);
        String stored = script.coordinator.groups().toString();
        int records = script.coordinator.log().size();
        for (int i = 0; i < 3; i++) {
            script.send(memberId, request);
            assertThat(script.coordinator.groups()).hasToString(stored);
            assertThat(script.coordinator.log()).hasSize(records);
        }
    }

    @Test
    void aRepeatedJoinChangesNothing() {
        assertRepeatable("a", script.joinOf("a", "foo"));
    }

    @Test
    void aRepeatedJoinOfAStaticMemberChangesNothing() {
        assertRepeatable("a", script.joinOf("a", "foo").instanceId("i"));
    }

    @Test
    void aRepeatedHeartbeatOfAStableMemberChangesNothing() {
        script.join("a", "foo");
        assertRepeatable("a", script.beatOf("a"));
    }

    @Test
    void aRepeatedHeartbeatBeforeGivingUpPartitionsChangesNothing() {
        script.join("a", "foo").join("b", "foo");
        assertRepeatable("a", script.beatOf("a"));
        assertThat(state("a")).isEqualTo(MemberState.UNREVOKED_PARTITIONS);
    }

    @Test
    void aRepeatedHeartbeatAfterGivingUpPartitionsChangesNothing() {
        script.join("a", "foo").join("b", "foo").beat("a");
        assertRepeatable("a", script.beatOf("a"));
        assertThat(state("a")).isEqualTo(MemberState.STABLE);
    }

    @Test
    void aRepeatedHeartbeatWhileWaitingForPartitionsChangesNothing() {
        script.join("a", "foo").join("b", "foo");
        assertRepeatable("b", script.joinOf("b", "foo"));
        assertRepeatable("b", script.beatOf("b"));
        assertThat(state("b")).isEqualTo(MemberState.UNRELEASED_PARTITIONS);
    }

    @Test
    void aRepeatedHeartbeatWithNewPartitionsChangesNothing() {
        script.join("a", "foo").join("b", "foo").beat("a").beat("a");
        assertRepeatable("b", script.beatOf("b"));
        assertThat(state("b")).isEqualTo(MemberState.STABLE);
    }

    @Test
    void aRepeatedTemporaryLeaveChangesNothing() {
        script.send("a", script.joinOf("a", "foo").instanceId("i"));
        assertRepeatable("a", script.beatOf("a").instanceId("i").memberEpoch(-2));
    }

    private MemberState state(String memberId) {
        return script.coordinator
                .group("g")
                .member(memberId)
                .orElseThrow()
                .current()
                .state();
    }
}
