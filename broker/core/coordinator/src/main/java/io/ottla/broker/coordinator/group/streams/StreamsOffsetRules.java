package io.ottla.broker.coordinator.group.streams;

import io.ottla.broker.coordinator.group.part.CommitClaim;
import io.ottla.broker.coordinator.group.part.CommitPermission;
import io.ottla.broker.coordinator.group.streams.state.StreamsGroup;
import io.ottla.broker.coordinator.group.streams.state.StreamsMember;
import io.ottla.broker.coordinator.group.streams.task.HeldTasks;
import io.ottla.wire.api.ErrorCode;
import java.util.List;
import java.util.Optional;

/** Decides who may commit and fetch the offsets of a streams group. */
final class StreamsOffsetRules {
    /** The first version of OffsetCommit that has an error for an old member epoch. */
    private static final int FIRST_COMMIT_VERSION = 9;

    private StreamsOffsetRules() {}

    /** A member may commit with an older epoch for the tasks that have been active on it since that epoch. */
    static CommitPermission commit(StreamsGroup group, CommitClaim claim) {
        int epoch = claim.generationOrEpoch();
        boolean isProducerAlone =
                claim.transactional() && epoch == -1 && claim.memberId().isEmpty() && claim.instanceId() == null;
        if (isProducerAlone || (epoch < 0 && group.isEmpty())) {
            return CommitPermission.granted();
        }
        Optional<StreamsMember> member = group.member(claim.memberId());
        if (member.isEmpty()) {
            return new CommitPermission.Refused(ErrorCode.UNKNOWN_MEMBER_ID);
        }
        if (!claim.transactional() && claim.apiVersion() < FIRST_COMMIT_VERSION) {
            return new CommitPermission.Refused(ErrorCode.UNSUPPORTED_VERSION);
        }
        HeldTasks held = member.get().held();
        if (epoch == held.epoch()) {
            return CommitPermission.granted();
        }
        if (epoch > held.epoch()) {
            return new CommitPermission.Refused(ErrorCode.STALE_MEMBER_EPOCH);
        }
        CommitPermission.PartitionCheck check = (topic, topicId, partition) -> {
            Optional<Integer> since = group.topology()
                    .flatMap(topology -> topology.taskOf(topic, partition))
                    .map(held.activeSince()::get);
            return since.isPresent() && since.get() <= epoch ? ErrorCode.NONE : ErrorCode.STALE_MEMBER_EPOCH;
        };
        return new CommitPermission.Granted(check, List.of());
    }

    /** @param memberId empty if the request names no member */
    static ErrorCode fetch(StreamsGroup group, Optional<String> memberId, int memberEpoch) {
        if (memberId.isEmpty() && memberEpoch < 0) {
            return ErrorCode.NONE;
        }
        return memberId.flatMap(group::member)
                .map(member -> member.held().epoch() == memberEpoch ? ErrorCode.NONE : ErrorCode.STALE_MEMBER_EPOCH)
                .orElse(ErrorCode.UNKNOWN_MEMBER_ID);
    }
}
