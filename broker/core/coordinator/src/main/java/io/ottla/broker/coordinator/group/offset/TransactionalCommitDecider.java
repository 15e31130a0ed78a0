package io.ottla.broker.coordinator.group.offset;

import io.ottla.broker.coordinator.group.part.CommitPermission.Granted;
import io.ottla.broker.coordinator.group.part.GroupCommand;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.runtime.CoordinatorDecision;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestPartition;
import io.ottla.wire.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestTopic;
import io.ottla.wire.message.TxnOffsetCommitResponse;
import io.ottla.wire.message.TxnOffsetCommitResponse.TxnOffsetCommitResponsePartition;
import io.ottla.wire.message.TxnOffsetCommitResponse.TxnOffsetCommitResponseTopic;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides on a TxnOffsetCommit that the group has permitted. The offsets stay pending until the transaction ends. The
 * API's handler has already removed unknown topics and partitions. Used by {@code GroupMachine}; changes no state
 * itself.
 */
public final class TransactionalCommitDecider {
    private final OffsetSettings settings;

    public TransactionalCommitDecider(OffsetSettings settings) {
        this.settings = settings;
    }

    public CoordinatorDecision<GroupEvent, ApiMessage> decide(
            GroupCommand.TransactionalCommit commit, Granted permission, long nowMs) {
        List<GroupEvent> events = new ArrayList<>();
        List<TxnOffsetCommitResponseTopic> topics = new ArrayList<>();
        for (TxnOffsetCommitRequestTopic topic : commit.request().topics()) {
            Uuid topicId = topic.topicId();
            List<TxnOffsetCommitResponsePartition> partitions = new ArrayList<>();
            for (TxnOffsetCommitRequestPartition partition : topic.partitions()) {
                ErrorCode error = ErrorCode.NONE;
                if (settings.isTooLong(partition.committedMetadata())) {
                    error = ErrorCode.OFFSET_METADATA_TOO_LARGE;
                } else {
                    ErrorCode refusal = permission.check().check(topic.name(), topicId, partition.partitionIndex());
                    if (refusal != ErrorCode.NONE) {
                        return CoordinatorDecision.reject(refusal);
                    }
                    events.add(committed(commit.request().groupId(), topic.name(), topicId, partition, nowMs));
                }
                partitions.add(new TxnOffsetCommitResponsePartition()
                        .partitionIndex(partition.partitionIndex())
                        .errorCode(error.code()));
            }
            topics.add(new TxnOffsetCommitResponseTopic()
                    .name(topic.name())
                    .topicId(topicId)
                    .partitions(partitions));
        }
        return CoordinatorDecision.<GroupEvent, ApiMessage>reply(events, new TxnOffsetCommitResponse().topics(topics))
                .withTimers(permission.timers());
    }

    private static GroupEvent committed(
            String groupId, String topic, Uuid topicId, TxnOffsetCommitRequestPartition partition, long nowMs) {
        CommittedOffset offset = new CommittedOffset(
                partition.committedOffset(),
                partition.committedLeaderEpoch(),
                partition.committedMetadata() == null ? "" : partition.committedMetadata(),
                nowMs,
                CommittedOffset.NONE,
                topicId);
        return offset.committed(CommittedOffset.key(groupId, topic, partition.partitionIndex()));
    }
}
