package io.ottla.broker.coordinator.group.offset;

import io.ottla.broker.coordinator.group.part.MemberLost;
import io.ottla.broker.coordinator.group.part.TopicsView;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.OffsetFetchResponse.OffsetFetchResponseGroup;
import io.ottla.wire.message.OffsetFetchResponse.OffsetFetchResponsePartitions;
import io.ottla.wire.message.OffsetFetchResponse.OffsetFetchResponseTopics;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Counts the members that groups lose while the committed offset of one of their partitions stays the same. A record
 * that crashes its consumer looks like this. The counts are in memory only. When the book is full, it forgets the group
 * whose last loss is the oldest. Owned by one group coordinator.
 */
public final class LossBook {
    /** Longer than the default of {@code max.poll.interval.ms}, after which a consumer that hangs leaves its group. */
    private static final long FORGOTTEN_MS = 900_000;

    private static final int LOSSES_MIN = 3;
    private static final int GROUPS_MAX = 100;
    private static final int PARTITIONS_MAX = 2_000;
    /** The limit for the ids of all groups together. One id may have 32,767 characters. */
    private static final int ID_CHARS_MAX = 40_000;

    private final OffsetBook offsets;
    private final SequencedMap<String, Map<TopicPartition, Streak>> byGroup = new LinkedHashMap<>();

    /** The losses at one offset, with the times of the last three. */
    private record Streak(Uuid topicId, long offset, int count, long thirdLastMs, long secondLastMs, long lastMs) {
        Streak andThen(Streak next) {
            return new Streak(topicId, offset, count + 1, secondLastMs, lastMs, next.lastMs);
        }
    }

    public LossBook(OffsetBook offsets) {
        this.offsets = offsets;
    }

    public void apply(MemberLost lost, TopicsView topics) {
        Map<TopicPartition, Streak> streaks = unbroken(lost.groupId(), topics, lost.atMs());
        for (TopicPartition partition : lost.partitions()) {
            Optional<Uuid> topicId = topicId(partition, topics);
            if (topicId.isPresent() && (streaks.size() < PARTITIONS_MAX || streaks.containsKey(partition))) {
                Streak single = new Streak(topicId.get(), committed(lost.groupId(), partition), 1, 0, 0, lost.atMs());
                streaks.merge(partition, single, Streak::andThen);
            }
        }
        byGroup.putLast(lost.groupId(), streaks);
        while (byGroup.size() > GROUPS_MAX
                || byGroup.keySet().stream().mapToInt(String::length).sum() > ID_CHARS_MAX
                || byGroup.values().stream().mapToInt(Map::size).sum() > PARTITIONS_MAX) {
            byGroup.pollFirstEntry();
        }
    }

    /** Adds a row with {@link Losses} for each partition with three or more, after the rows of the group's offsets. */
    public void addTo(OffsetFetchResponseGroup answer, TopicsView topics, long nowMs) {
        List<OffsetFetchResponseTopics> rows = new ArrayList<>(answer.topics());
        unbroken(answer.groupId(), topics, nowMs).forEach((partition, streak) -> {
            if (streak.count() >= LOSSES_MIN) {
                var row = new OffsetFetchResponsePartitions()
                        .partitionIndex(partition.partition())
                        .committedOffset(streak.offset())
                        .unknownTaggedFields(new Losses(streak.count(), streak.thirdLastMs()).toFields());
                rows.add(new OffsetFetchResponseTopics().name(partition.topic()).partitions(List.of(row)));
            }
        });
        answer.topics(rows);
    }

    /** The recent streaks at whose offsets the group still stands. */
    private Map<TopicPartition, Streak> unbroken(String groupId, TopicsView topics, long nowMs) {
        Map<TopicPartition, Streak> streaks = new LinkedHashMap<>();
        byGroup.getOrDefault(groupId, Map.of()).forEach((partition, streak) -> {
            if (Math.abs(nowMs - streak.lastMs()) < FORGOTTEN_MS
                    && streak.offset() == committed(groupId, partition)
                    && topicId(partition, topics).equals(Optional.of(streak.topicId()))) {
                streaks.put(partition, streak);
            }
        });
        return streaks;
    }

    private static Optional<Uuid> topicId(TopicPartition partition, TopicsView topics) {
        return topics.byName(partition.topic())
                .filter(topic -> partition.partition() < topic.partitionCount())
                .map(TopicsView.Topic::id);
    }

    private long committed(String groupId, TopicPartition partition) {
        CommittedOffset committed = offsets.get(groupId, partition.topic(), partition.partition());
        return committed == null ? CommittedOffset.NONE : committed.offset();
    }
}
