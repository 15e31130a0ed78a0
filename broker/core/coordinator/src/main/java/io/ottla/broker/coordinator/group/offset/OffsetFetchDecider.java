package io.ottla.broker.coordinator.group.offset;

import io.ottla.broker.coordinator.group.part.TopicsView;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import io.ottla.wire.message.OffsetFetchRequest.OffsetFetchRequestTopics;
import io.ottla.wire.message.OffsetFetchResponse.OffsetFetchResponseGroup;
import io.ottla.wire.message.OffsetFetchResponse.OffsetFetchResponsePartitions;
import io.ottla.wire.message.OffsetFetchResponse.OffsetFetchResponseTopics;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Answers an OffsetFetch request with the committed offsets of one group. Changes no state. The caller must first check
 * that the group allows the request.
 */
public final class OffsetFetchDecider {
    private static final long NO_OFFSET = -1;

    private final OffsetBook offsets;
    private final TopicsView topics;
    private final Set<Uuid> missingAtLoad;
    private final long nowMs;

    /** @param missingAtLoad the ids of the topics that had offsets but did not exist when the coordinator began */
    public OffsetFetchDecider(OffsetBook offsets, TopicsView topics, Set<Uuid> missingAtLoad, long nowMs) {
        this.offsets = offsets;
        this.topics = topics;
        this.missingAtLoad = missingAtLoad;
        this.nowMs = nowMs;
    }

    /** @param requireStable if true, a partition gets an error while an open transaction commits an offset for it */
    public OffsetFetchResponseGroup answer(OffsetFetchRequestGroup request, boolean requireStable) {
        List<OffsetFetchResponseTopics> answers = new ArrayList<>();
        if (request.topics() == null) {
            for (String topic : offsets.topicsOf(request.groupId())) {
                List<Integer> partitions = partitionsOf(request.groupId(), topic);
                if (!partitions.isEmpty()) {
                    answers.add(topic(request.groupId(), topic, Uuid.ZERO, partitions, requireStable));
                }
            }
        } else {
            for (OffsetFetchRequestTopics topic : request.topics()) {
                answers.add(topic(
                        request.groupId(), topic.name(), topic.topicId(), topic.partitionIndexes(), requireStable));
            }
        }
        return new OffsetFetchResponseGroup().groupId(request.groupId()).topics(answers);
    }

    /** The topic's partitions with committed offsets. Leaves out offsets of a deleted topic with the same name. */
    private List<Integer> partitionsOf(String groupId, String topic) {
        return offsets.partitionsOf(groupId, topic).stream()
                .filter(partition -> !isOfFormerTopic(offsets.get(groupId, topic, partition), topic))
                .toList();
    }

    /** The answer for a group that does not exist: no offsets, and no error. */
    public static OffsetFetchResponseGroup nothing(OffsetFetchRequestGroup request) {
        return new OffsetFetchDecider(new OffsetBook(), TopicsView.NOTHING, Set.of(), 0).answer(request, false);
    }

    private OffsetFetchResponseTopics topic(
            String groupId, String topic, Uuid topicId, List<Integer> partitions, boolean requireStable) {
        List<OffsetFetchResponsePartitions> answers = new ArrayList<>();
        for (int partition : partitions) {
            CommittedOffset offset = offsets.get(groupId, topic, partition);
            if (requireStable && offsets.isPending(groupId, topic, partition)) {
                answers.add(none(partition).errorCode(ErrorCode.UNSTABLE_OFFSET_COMMIT.code()));
            } else if (offset == null
                    || isOfOtherTopic(offset.topicId(), topicId)
                    || (topicId.equals(Uuid.ZERO) && isOfFormerTopic(offset, topic))) {
                answers.add(none(partition));
            } else {
                answers.add(new OffsetFetchResponsePartitions()
                        .partitionIndex(partition)
                        .committedOffset(offset.offset())
                        .committedLeaderEpoch(offset.leaderEpoch())
                        .metadata(offset.metadata()));
            }
        }
        return new OffsetFetchResponseTopics().name(topic).topicId(topicId).partitions(answers);
    }

    private boolean isOfFormerTopic(CommittedOffset offset, String topic) {
        return missingAtLoad.contains(offset.topicId())
                ? offset.isOfOtherTopicThan(topics.byName(topic))
                : offset.isOfFormerTopic(topics.byName(topic), nowMs);
    }

    /** Tells if the offset belongs to another topic of the same name. */
    private static boolean isOfOtherTopic(Uuid committed, Uuid asked) {
        return !committed.equals(Uuid.ZERO) && !asked.equals(Uuid.ZERO) && !committed.equals(asked);
    }

    private static OffsetFetchResponsePartitions none(int partition) {
        return new OffsetFetchResponsePartitions()
                .partitionIndex(partition)
                .committedOffset(NO_OFFSET)
                .committedLeaderEpoch(CommittedOffset.NONE)
                .metadata("");
    }
}
