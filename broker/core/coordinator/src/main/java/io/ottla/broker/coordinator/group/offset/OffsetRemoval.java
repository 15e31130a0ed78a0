package io.ottla.broker.coordinator.group.offset;

import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.group.part.GroupFacts;
import io.ottla.broker.coordinator.group.part.GroupType;
import io.ottla.broker.coordinator.group.part.OffsetExpiry;
import io.ottla.broker.coordinator.group.part.TopicsView;
import io.ottla.broker.peer.client.BackupMark;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.io.Uuid;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Selects the offsets to remove: expired ones, those of deleted topics, and those of deleted groups. An offset is
 * pending while its transaction is open. Used by {@code GroupMachine}. Changes no state itself: the returned events
 * remove the offsets.
 */
public final class OffsetRemoval {
    /**
     * After removing this many offsets, the coordinator serves other requests before it goes on with the next group.
     */
    public static final int ENOUGH_AT_ONCE = 500;

    private final OffsetBook offsets;
    private final long retentionMs;
    private final boolean notesFormerOffsets;

    public OffsetRemoval(OffsetBook offsets, long retentionMs) {
        this(offsets, retentionMs, false);
    }

    /** @param notesFormerOffsets true if each offset of a deleted topic leaves a {@link FormerOffset} in the log */
    public OffsetRemoval(OffsetBook offsets, long retentionMs, boolean notesFormerOffsets) {
        this.notesFormerOffsets = notesFormerOffsets;
        this.offsets = offsets;
        this.retentionMs = retentionMs;
    }

    /**
     * The events that remove a group's expired offsets. If a topic was deleted while no coordinator
     * ran for the group, they also remove the offsets of the deleted topic.
     *
     * @param nothingLeft whether the group has no other offsets, committed or pending
     * @param lastUseMs the latest time at which the retention of one of these offsets has begun
     */
    public record Expired(List<GroupEvent> events, boolean nothingLeft, long lastUseMs) {
        /** A share group has its offsets elsewhere, and stays until a client deletes it. */
        public boolean endsGroup(GroupFacts group) {
            return nothingLeft && group.empty() && group.type() != GroupType.SHARE;
        }

        /** The least heap that the removal frees. */
        public long bytesMin() {
            return (long) events.size() * OffsetBook.OFFSET_BYTES;
        }
    }

    public Expired expired(String groupId, GroupFacts group, TopicsView topics, long nowMs, long expiryMs) {
        List<GroupEvent> events = new ArrayList<>();
        int[] kept = new int[1];
        // The warning about a backup that has stopped must not end by itself.
        OffsetExpiry expiry = groupId.equals(BackupMark.GROUP) ? new OffsetExpiry.Never() : group.expiry();
        long[] lastUseMs = {expiry instanceof OffsetExpiry.Since since ? since.timestampMs() : 0};
        offsets.forEach(groupId, (topic, partition, offset) -> {
            boolean isOfDeletedTopic =
                    offset.isOfFormerTopic(topics.byName(topic), nowMs) || offset.isOfDeletedTopic(topics, nowMs);
            boolean isOfNoUse =
                    isOfDeletedTopic || (!group.subscribed().test(topic) && isExpired(offset, expiry, expiryMs));
            boolean goes = isOfNoUse && !offsets.isPending(groupId, topic, partition);
            if (goes) {
                if (isOfDeletedTopic && notesFormerOffsets) {
                    events.add(OffsetNotes.of(groupId, partition, offset, offset.topicId()));
                }
                events.add(CommittedOffset.removed(groupId, topic, partition));
                lastUseMs[0] = Math.max(lastUseMs[0], offset.commitTimestampMs());
            } else {
                kept[0]++;
            }
        });
        return new Expired(events, kept[0] == 0 && !offsets.isPending(groupId), lastUseMs[0]);
    }

    boolean isExpired(CommittedOffset offset, OffsetExpiry expiry, long nowMs) {
        return switch (expiry) {
            case OffsetExpiry.Never never -> false;
            case OffsetExpiry.SinceCommit sinceCommit -> isExpired(offset, offset.commitTimestampMs(), nowMs);
            case OffsetExpiry.Since since ->
                isExpired(offset, Math.max(since.timestampMs(), offset.commitTimestampMs()), nowMs);
        };
    }

    private boolean isExpired(CommittedOffset offset, long sinceMs, long nowMs) {
        return offset.expires() ? nowMs >= offset.expireTimestampMs() : nowMs - sinceMs >= retentionMs;
    }

    /** The ids that offsets name, and that no known topic has. */
    public Set<Uuid> unknownTopics(TopicsView topics) {
        Set<Uuid> unknown = new HashSet<>();
        for (String groupId : offsets.groupIds()) {
            offsets.forEach(groupId, (topic, partition, offset) -> {
                if (offset.isOfUnknownTopic(topics)) {
                    unknown.add(offset.topicId());
                }
            });
        }
        return unknown;
    }

    /** Removes all offsets of a group, including pending ones. */
    public List<GroupEvent> allOf(String groupId) {
        SortedSet<TopicPartition> removed = new TreeSet<>();
        offsets.forEach(groupId, (topic, partition, offset) -> removed.add(new TopicPartition(topic, partition)));
        offsets.forEachPending(
                groupId, (topic, partition, offset) -> removed.add(new TopicPartition(topic, partition)));
        return tombstones(groupId, removed);
    }

    /**
     * Removes a group's offsets of deleted topics.
     *
     * @param topics the names of the deleted topics, each with the topic's id. An offset without a topic id is found by
     *     the name alone
     */
    public List<GroupEvent> ofTopics(String groupId, Map<String, Uuid> topics) {
        SortedSet<TopicPartition> removed = new TreeSet<>();
        // A new topic may have the name of a deleted one. The offsets of both topics then have the same record key,
        // so a tombstone for an old offset would also remove the new one.
        Set<TopicPartition> kept = new HashSet<>();
        OffsetBook.Visitor sort = (topic, partition, offset) -> {
            Uuid deleted = topics.get(topic);
            boolean goes = deleted != null && isOf(offset, deleted);
            (goes ? removed : kept).add(new TopicPartition(topic, partition));
        };
        // Visits the smaller set: a group may read very many topics, and one request may delete very many.
        Set<String> read = offsets.topicsOf(groupId);
        for (String name : read.size() < topics.size() ? read : topics.keySet()) {
            if (topics.get(name) != null) {
                offsets.forEach(groupId, name, sort);
            }
        }
        List<GroupEvent> events = new ArrayList<>();
        for (TopicPartition gone : notesFormerOffsets ? removed : Set.<TopicPartition>of()) {
            CommittedOffset offset = offsets.get(groupId, gone.topic(), gone.partition());
            events.add(OffsetNotes.of(groupId, gone.partition(), offset, topics.get(gone.topic())));
        }
        for (OffsetBook.Pending pending :
                notesFormerOffsets ? offsets.pendingOf(groupId) : List.<OffsetBook.Pending>of()) {
            Uuid deleted = topics.get(pending.topic());
            if (deleted != null && isOf(pending.offset(), deleted)) {
                events.add(OffsetNotes.ofPending(groupId, pending, deleted));
            }
        }
        offsets.forEachPending(groupId, sort);
        removed.removeAll(kept);
        events.addAll(tombstones(groupId, removed));
        return events;
    }

    private static List<GroupEvent> tombstones(String groupId, SortedSet<TopicPartition> removed) {
        return removed.stream()
                .map(gone -> CommittedOffset.removed(groupId, gone.topic(), gone.partition()))
                .toList();
    }

    private static boolean isOf(CommittedOffset offset, Uuid topicId) {
        return offset.topicId().equals(Uuid.ZERO) || offset.topicId().equals(topicId);
    }
}
