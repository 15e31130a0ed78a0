package io.ottla.compat.mix;

import io.ottla.compat.clients.Clients;
import io.ottla.testkit.Await;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/**
 * Commits offsets for a group without members, and finds commits that the broker has lost. Owned by {@link MixedRun}.
 */
final class Bookmarks {
    private static final String GROUP = "bookmarks";
    private static final Duration GONE_WITHIN = Duration.ofMinutes(1);

    /**
     * The committed offsets that the broker may return for each partition. After a failed commit there are several. -1
     * stands for no offset.
     */
    private final Map<TopicPartition, Set<Long>> possible = new HashMap<>();

    void set(Admin admin, TopicPartition partition, long offset) {
        Set<Long> offsets = possible.computeIfAbsent(partition, any -> new HashSet<>(Set.of(-1L)));
        offsets.add(offset);
        try {
            Clients.get(admin.alterConsumerGroupOffsets(GROUP, Map.of(partition, new OffsetAndMetadata(offset)))
                    .all());
            offsets.retainAll(Set.of(offset));
        } catch (KafkaException refused) {
            // The disk of the group's coordinator may be full. The old and the new offset are possible then.
        }
    }

    /** Returns an error message for each partition whose committed offset is not a possible one. */
    List<String> lost(Admin admin) {
        Map<TopicPartition, Long> found = offsets(admin, GROUP);
        return possible.entrySet().stream()
                .filter(entry -> !entry.getValue().contains(found.getOrDefault(entry.getKey(), -1L)))
                .map(entry -> "lost commit: group " + GROUP + " has " + found.get(entry.getKey()) + " for "
                        + entry.getKey() + ", and not " + entry.getValue())
                .toList();
    }

    /** Waits until the offsets of a deleted topic are removed. */
    void awaitGone(Admin admin, List<TopicPartition> partitions) {
        Await.until(
                GONE_WITHIN,
                () -> "the offsets of a deleted topic to go; group " + GROUP + " has " + offsets(admin, GROUP),
                () -> partitions.stream().noneMatch(offsets(admin, GROUP)::containsKey));
        partitions.forEach(possible::remove);
    }

    /** Accepts both the offsets of a deleted topic and their removal. */
    void mayBeGone(List<TopicPartition> partitions) {
        partitions.stream().map(possible::get).filter(Objects::nonNull).forEach(offsets -> offsets.add(-1L));
    }

    static Map<TopicPartition, Long> offsets(Admin admin, String group) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        Clients.get(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata())
                .forEach((partition, offset) -> {
                    if (offset != null) {
                        offsets.put(partition, offset.offset());
                    }
                });
        return offsets;
    }
}
