package io.ottla.broker.coordinator.group.offset;

import io.ottla.broker.coordinator.group.part.CommitPermission.Granted;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.runtime.CoordinatorDecision;
import io.ottla.storage.Moment;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.OffsetCommitRequest;
import io.ottla.wire.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.ottla.wire.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import io.ottla.wire.message.OffsetCommitResponse;
import io.ottla.wire.message.OffsetCommitResponse.OffsetCommitResponsePartition;
import io.ottla.wire.message.OffsetCommitResponse.OffsetCommitResponseTopic;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides on an OffsetCommit that the group has permitted. The API's handler has already removed unknown topics and
 * partitions. Used by {@code GroupMachine}; changes no state itself.
 */
public final class OffsetCommitDecider {
    /** Versions 2 to 4 have a retention time. This value stands for the broker's setting. */
    private static final long RETENTION_OF_BROKER = -1;

    private final OffsetSettings settings;

    public OffsetCommitDecider(OffsetSettings settings) {
        this.settings = settings;
    }

    public CoordinatorDecision<GroupEvent, ApiMessage> decide(
            OffsetCommitRequest request, Granted permission, long nowMs) {
        List<GroupEvent> events = new ArrayList<>();
        List<OffsetCommitResponseTopic> topics = new ArrayList<>();
        for (OffsetCommitRequestTopic topic : request.topics()) {
            List<OffsetCommitResponsePartition> partitions = new ArrayList<>();
            for (OffsetCommitRequestPartition partition : topic.partitions()) {
                ErrorCode error = ErrorCode.NONE;
                if (settings.isTooLong(partition.committedMetadata())) {
                    error = ErrorCode.OFFSET_METADATA_TOO_LARGE;
                } else {
                    ErrorCode refusal =
                            permission.check().check(topic.name(), topic.topicId(), partition.partitionIndex());
                    if (refusal != ErrorCode.NONE) {
                        return CoordinatorDecision.reject(refusal);
                    }
                    events.add(committed(request, topic, partition, nowMs));
                }
                partitions.add(new OffsetCommitResponsePartition()
                        .partitionIndex(partition.partitionIndex())
                        .errorCode(error.code()));
            }
            topics.add(new OffsetCommitResponseTopic()
                    .name(topic.name())
                    .topicId(topic.topicId())
                    .partitions(partitions));
        }
        return CoordinatorDecision.<GroupEvent, ApiMessage>reply(events, new OffsetCommitResponse().topics(topics))
                .withTimers(permission.timers());
    }

    private static GroupEvent committed(
            OffsetCommitRequest request,
            OffsetCommitRequestTopic topic,
            OffsetCommitRequestPartition partition,
            long nowMs) {
        CommittedOffset offset = new CommittedOffset(
                partition.committedOffset(),
                partition.committedLeaderEpoch(),
                partition.committedMetadata() == null ? "" : partition.committedMetadata(),
                nowMs,
                request.retentionTimeMs() == RETENTION_OF_BROKER
                        ? CommittedOffset.NONE
                        : Moment.later(nowMs, request.retentionTimeMs()),
                topic.topicId());
        return offset.committed(CommittedOffset.key(request.groupId(), topic.name(), partition.partitionIndex()));
    }
}
