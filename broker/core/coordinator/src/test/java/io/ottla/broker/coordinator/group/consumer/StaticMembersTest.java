package io.ottla.broker.coordinator.group.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.wire.message.ConsumerGroupHeartbeatRequest;
import org.junit.jupiter.api.Test;

/**
 * Tests static members (KIP-345). Their instance id is always {@code i}. A static member keeps its partitions if it
 * restarts in time. Before a restart, it leaves with epoch -2. With epoch -1, it leaves for good.
 *
 * <p>In the expected lines, {@code a@2: epoch 3, has foo[0, 1]} means: member {@code a} sent a heartbeat with epoch 2,
 * and was given epoch 3 and the partitions 0 and 1 of {@code foo}. {@link Script} explains the rest.
 */
class StaticMembersTest {
    private final Script script = new Script().topic("foo", 4);

    private ConsumerGroupHeartbeatRequest join(String memberId) {
        return script.joinOf(memberId, "foo").instanceId("i");
    }

    private ConsumerGroupHeartbeatRequest beat(String memberId) {
        return script.beatOf(memberId).instanceId("i");
    }

    @Test
    void aReturningMemberCausesARebalanceIfItChangesTheGroupsAssignor() {
        script.send("a", join("a"))
                .send("a", beat("a").memberEpoch(-2))
                .send("b", join("b").serverAssignor("uniform"))
                .send("b", beat("b").memberEpoch(-2))
                .send("c", join("c").serverAssignor("range"));
        assertThat(script.transcript()).contains("b@0: epoch 2,", "c@0: epoch 3,");
    }

    @Test
    void aReturningMemberGetsItsPartitionsBack() {
        script.send("a", join("a"))
                .join("b", "foo")
                .send("a", beat("a"))
                .send("a", beat("a"))
                .beat("b")
                .send("a", beat("a").memberEpoch(-2))
                .group()
                .beat("b")
                .send("c", join("c"))
                .group()
                .send("a", beat("a").memberEpoch(3))
                .beat("b");
        assertThat(script.transcript()).isEqualTo("""
            -- topic foo has 4
            a@0: epoch 2, has foo[0, 1, 2, 3]
            b@0: epoch 3, has nothing
            a@2: epoch 2, has foo[0, 1]
            a@2: epoch 3
            b@3: epoch 3, has foo[2, 3]
            a@-2: epoch -2
            -- group Reconciling, epoch 3, target of 3
               a STABLE at -2 after 2: foo[0, 1]
               b STABLE at 3 after 3: foo[2, 3]
            b@3: epoch 3
            c@0: epoch 3, has foo[0, 1]
            -- group Stable, epoch 3, target of 3
               b STABLE at 3 after 3: foo[2, 3]
               c STABLE at 3 after 0: foo[0, 1]
            a@3: FENCED_INSTANCE_ID
            b@3: epoch 3
            """);
    }

    @Test
    void aSecondMemberWithTheInstanceIdIsRefused() {
        script.send("a", join("a")).send("b", join("b")).send("a", beat("a")).send("a", join("a"));
        assertThat(script.transcript()).isEqualTo("""
            -- topic foo has 4
            a@0: epoch 2, has foo[0, 1, 2, 3]
            b@0: UNRELEASED_INSTANCE_ID
            a@2: epoch 2
            a@0: epoch 2, has foo[0, 1, 2, 3]
            """);
    }

    /** The session timeout is 45 seconds. */
    @Test
    void aMemberThatDoesNotReturnInTimeIsRemoved() {
        script.send("a", join("a"))
                .send("a", beat("a").memberEpoch(-2))
                .after(44_999)
                .group()
                .after(1)
                .group();
        assertThat(script.transcript()).isEqualTo("""
            -- topic foo has 4
            a@0: epoch 2, has foo[0, 1, 2, 3]
            a@-2: epoch -2
            -- 44999 ms later
            -- group Reconciling, epoch 2, target of 2
               a STABLE at -2 after 0: foo[0, 1, 2, 3]
            -- 1 ms later
            -- group Empty, epoch 3, target of 3
            """);
    }

    @Test
    void aMemberThatLeavesForGoodIsRemovedAtOnce() {
        script.send("a", join("a"))
                .send("b", beat("b").memberEpoch(-1))
                .send("a", beat("a").memberEpoch(-1))
                .group();
        assertThat(script.transcript()).isEqualTo("""
            -- topic foo has 4
            a@0: epoch 2, has foo[0, 1, 2, 3]
            b@-1: FENCED_INSTANCE_ID
            a@-1: epoch -1
            -- group Empty, epoch 3, target of 3
            """);
    }

    @Test
    void aStaticMemberThatHasNotJoinedIsUnknown() {
        script.join("a", "foo")
                .send("b", beat("b").memberEpoch(1))
                .send("b", beat("b").memberEpoch(-2));
        assertThat(script.transcript()).isEqualTo("""
            -- topic foo has 4
            a@0: epoch 2, has foo[0, 1, 2, 3]
            b@1: UNKNOWN_MEMBER_ID
            b@-2: UNKNOWN_MEMBER_ID
            """);
    }
}
