package io.ottla.broker.coordinator.group.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.coordinator.group.consumer.state.ConsumerGroup;
import io.ottla.broker.coordinator.group.consumer.state.TestTopics;
import io.ottla.broker.coordinator.group.part.CommitClaim;
import io.ottla.broker.coordinator.group.part.CommitPermission;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.record.group.ConsumerGroupMemberMetadataKey;
import io.ottla.wire.record.group.ConsumerGroupMemberMetadataValue;
import io.ottla.wire.record.group.ConsumerGroupMemberMetadataValue.ClassicMemberMetadata;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests who may commit and fetch the offsets of a consumer group. A member must send the right member epoch. A
 * {@link Script} plays the members.
 */
class ConsumerOffsetRulesTest {
    /**
     * After these steps, both members are in epoch 3. Member {@code a} has held partitions 0 and 1 since epoch 2, and
     * {@code b} has held 2 and 3 since epoch 3.
     */
    private final Script script = new Script()
            .topic("foo", 4)
            .join("a", "foo")
            .join("b", "foo")
            .beat("a")
            .beat("a")
            .beat("b");

    private ErrorCode commit(String memberId, int epoch, int version, boolean transactional, int partition) {
        CommitClaim claim = new CommitClaim("g", memberId, null, epoch, transactional, (short) version);
        return switch (ConsumerOffsetRules.commit(script.coordinator.group("g"), claim)) {
            case CommitPermission.Refused refused -> refused.error();
            case CommitPermission.Granted granted -> granted.check().check("foo", TestTopics.id("foo"), partition);
        };
    }

    @Test
    void theCurrentEpochMayCommitAnyPartition() {
        assertThat(commit("a", 3, 9, false, 3)).isEqualTo(ErrorCode.NONE);
        assertThat(commit("a", 3, 8, false, 0)).isEqualTo(ErrorCode.UNSUPPORTED_VERSION);
        assertThat(commit("c", 3, 9, false, 0)).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
        assertThat(commit("", -1, 9, false, 0)).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
        assertThat(commit("", -1, 3, true, 0)).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void anOlderEpochMayCommitPartitionsHeldSinceThen() {
        assertThat(commit("a", 2, 9, false, 0)).isEqualTo(ErrorCode.NONE);
        assertThat(commit("a", 1, 9, false, 0)).isEqualTo(ErrorCode.STALE_MEMBER_EPOCH);
        assertThat(commit("a", 2, 9, false, 2)).isEqualTo(ErrorCode.STALE_MEMBER_EPOCH);
        assertThat(commit("a", 4, 9, false, 0)).isEqualTo(ErrorCode.STALE_MEMBER_EPOCH);
        assertThat(commit("b", 2, 9, false, 2)).isEqualTo(ErrorCode.STALE_MEMBER_EPOCH);
    }

    @Test
    void aClassicMemberFollowsTheSameRulesWithItsOwnError() {
        script.coordinator.apply(GroupEvent.stored(
                new ConsumerGroupMemberMetadataKey().groupId("g").memberId("a"),
                new ConsumerGroupMemberMetadataValue().classicMemberMetadata(new ClassicMemberMetadata()),
                0));

        assertThat(commit("a", 2, 8, false, 0)).isEqualTo(ErrorCode.NONE);
        assertThat(commit("a", 1, 8, false, 0)).isEqualTo(ErrorCode.ILLEGAL_GENERATION);
        assertThat(commit("a", 2, 8, false, 2)).isEqualTo(ErrorCode.ILLEGAL_GENERATION);
        assertThat(commit("a", 4, 8, false, 0)).isEqualTo(ErrorCode.ILLEGAL_GENERATION);
    }

    @Test
    void fetchingNeedsTheCurrentEpochOrNoMember() {
        ConsumerGroup group = script.coordinator.group("g");
        assertThat(ConsumerOffsetRules.fetch(group, Optional.empty(), -1)).isEqualTo(ErrorCode.NONE);
        assertThat(ConsumerOffsetRules.fetch(group, Optional.of("a"), 3)).isEqualTo(ErrorCode.NONE);
        assertThat(ConsumerOffsetRules.fetch(group, Optional.of("a"), 2)).isEqualTo(ErrorCode.STALE_MEMBER_EPOCH);
        assertThat(ConsumerOffsetRules.fetch(group, Optional.of("c"), 3)).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
    }

    @Test
    void anOutsiderMayCommitForAnEmptyGroup() {
        script.leave("a").leave("b");
        assertThat(commit("", -1, 2, false, 0)).isEqualTo(ErrorCode.NONE);
    }
}
