package io.ottla.broker.coordinator.group.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/**
 * Tests heartbeats with an old epoch. A member that missed the answer with its new epoch still sends the previous one.
 * The coordinator accepts that if the heartbeat lists the member's partitions, and all of them are still assigned to
 * the member.
 *
 * <p>In the expected lines, {@code a@2: epoch 3, has foo[0, 1]} means: member {@code a} sent a heartbeat with epoch 2,
 * and was given epoch 3 and the partitions 0 and 1 of {@code foo}. {@link Script} explains the rest.
 */
class OldEpochsTest {
    private final Script script = new Script().topic("foo", 4);

    @Test
    void thePreviousEpochIsValidAfterAMissedAnswer() {
        script.join("a", "foo").join("b", "foo").beat("a");
        var missed = script.beatOf("a");
        script.send("a", missed)
                .send("a", missed)
                .group()
                .send("a", script.beatOf("a").topicPartitions(null));
        assertThat(script.transcript()).isEqualTo("""
            -- topic foo has 4
            a@0: epoch 2, has foo[0, 1, 2, 3]
            b@0: epoch 3, has nothing
            a@2: epoch 2, has foo[0, 1]
            a@2: epoch 3
            a@2: epoch 3
            -- group Reconciling, epoch 3, target of 3
               a STABLE at 3 after 2: foo[0, 1]
               b UNRELEASED_PARTITIONS at 3 after 0: nothing
            a@3: epoch 3
            """);
    }

    @Test
    void thePreviousEpochIsFencedWithoutReportedPartitions() {
        script.join("a", "foo").join("b", "foo").beat("a");
        var missed = script.beatOf("a").topicPartitions(null);
        script.beat("a").send("a", missed);
        assertThat(script.transcript()).isEqualTo("""
            -- topic foo has 4
            a@0: epoch 2, has foo[0, 1, 2, 3]
            b@0: epoch 3, has nothing
            a@2: epoch 2, has foo[0, 1]
            a@2: epoch 3
            a@2: FENCED_MEMBER_EPOCH
            """);
    }

    @Test
    void epochsOtherThanTheCurrentAndThePreviousAreFenced() {
        script.join("a", "foo").join("b", "foo").beat("a").beat("a");
        script.send("a", script.beatOf("a").memberEpoch(1))
                .send("a", script.beatOf("a").memberEpoch(4));
        script.note("a joins again without partitions").join("a", "foo").group();
        assertThat(script.transcript()).isEqualTo("""
            -- topic foo has 4
            a@0: epoch 2, has foo[0, 1, 2, 3]
            b@0: epoch 3, has nothing
            a@2: epoch 2, has foo[0, 1]
            a@2: epoch 3
            a@1: FENCED_MEMBER_EPOCH
            a@4: FENCED_MEMBER_EPOCH
            -- a joins again without partitions
            a@0: epoch 3, has foo[0, 1]
            -- group Reconciling, epoch 3, target of 3
               a STABLE at 3 after 2: foo[0, 1]
               b UNRELEASED_PARTITIONS at 3 after 0: nothing
            """);
    }

    @Test
    void joiningAgainGivesUpRevokedPartitions() {
        script.join("a", "foo")
                .join("b", "foo")
                .stalls("a")
                .beat("a")
                .group()
                .join("a", "foo")
                .group();
        assertThat(script.transcript()).isEqualTo("""
            -- topic foo has 4
            a@0: epoch 2, has foo[0, 1, 2, 3]
            b@0: epoch 3, has nothing
            -- a stalls
            a@2: epoch 2, has foo[0, 1]
            -- group Reconciling, epoch 3, target of 3
               a UNREVOKED_PARTITIONS at 2 after 2: foo[0, 1], revoking foo[2, 3]
               b UNRELEASED_PARTITIONS at 3 after 0: nothing
            a@0: epoch 3, has foo[0, 1]
            -- group Reconciling, epoch 3, target of 3
               a STABLE at 3 after 2: foo[0, 1]
               b UNRELEASED_PARTITIONS at 3 after 0: nothing
            """);
    }
}
