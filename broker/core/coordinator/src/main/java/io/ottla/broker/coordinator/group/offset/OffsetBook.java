package io.ottla.broker.coordinator.group.offset;

import io.ottla.storage.budget.HeapBytes;
import io.ottla.wire.record.group.OffsetCommitKey;
import io.ottla.wire.record.group.OffsetCommitValue;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The committed offsets of all groups, and those pending in open transactions. Owned by one group coordinator.
 *
 * <p>A group may commit one offset for a partition in a transaction, and another offset without a transaction. The
 * offset that is later in the log counts, no matter when the transaction ends. Compaction keeps only this offset.
 */
public final class OffsetBook {
    static final int OFFSET_BYTES = 170;
    /** The tree of a group's topics, or of a topic's partitions, with its entries. */
    private static final int TREE_BYTES = 150;
    /** An offset in a transaction is in three trees, and has its own copies of the names. */
    private static final int PENDING_BYTES = 600;

    private final NavigableMap<String, NavigableMap<String, NavigableMap<Integer, Placed>>> byGroup = new TreeMap<>();
    private final Map<Long, Map<PartitionOfGroup, Placed>> pendingByProducer = new TreeMap<>();
    private final NavigableMap<String, Map<PartitionOfGroup, Set<Long>>> producersByGroup = new TreeMap<>();
    private final Map<String, Long> bytesByGroup = new HashMap<>();
    private long heapBytes;
    private long placesGiven;

    /** @param place a number that is higher for a later record in the log */
    private record Placed(long place, CommittedOffset offset) {}

    private record PartitionOfGroup(String groupId, String topic, int partition)
            implements Comparable<PartitionOfGroup> {
        @Override
        public int compareTo(PartitionOfGroup other) {
            int byGroup = groupId.compareTo(other.groupId);
            int byTopic = byGroup != 0 ? byGroup : topic.compareTo(other.topic);
            return byTopic != 0 ? byTopic : Integer.compare(partition, other.partition);
        }
    }

    // Reading.

    /** The committed offset; null if there is none. */
    public CommittedOffset get(String groupId, String topic, int partition) {
        Placed placed = ofTopic(groupId, topic).get(partition);
        return placed == null ? null : placed.offset();
    }

    /** The number of committed offsets. */
    public long count() {
        return byGroup.values().stream()
                .flatMap(topics -> topics.values().stream())
                .mapToLong(Map::size)
                .sum();
    }

    /** The groups with committed or pending offsets. */
    public SortedSet<String> groupIds() {
        SortedSet<String> ids = new TreeSet<>(byGroup.keySet());
        ids.addAll(producersByGroup.keySet());
        return ids;
    }

    /** The same as {@link #groupIds}, as views that may overlap. */
    public Stream<SortedSet<String>> groupIdViews() {
        return Stream.of(byGroup.navigableKeySet(), producersByGroup.navigableKeySet())
                .map(Collections::unmodifiableSortedSet);
    }

    /** Tells if a group has committed or pending offsets. */
    public boolean has(String groupId) {
        return byGroup.containsKey(groupId) || producersByGroup.containsKey(groupId);
    }

    /** Receives each offset of a group. */
    @FunctionalInterface
    interface Visitor {
        void visit(String topic, int partition, CommittedOffset offset);
    }

    void forEach(String groupId, Visitor visitor) {
        byGroup.getOrDefault(groupId, Collections.emptyNavigableMap())
                .forEach((topic, partitions) ->
                        partitions.forEach((partition, placed) -> visitor.visit(topic, partition, placed.offset())));
    }

    /** Visits the offsets of one topic, without going through those of other topics. */
    void forEach(String groupId, String topic, Visitor visitor) {
        ofTopic(groupId, topic).forEach((partition, placed) -> visitor.visit(topic, partition, placed.offset()));
    }

    Set<String> topicsOf(String groupId) {
        return byGroup.getOrDefault(groupId, Collections.emptyNavigableMap()).keySet();
    }

    Set<Integer> partitionsOf(String groupId, String topic) {
        return ofTopic(groupId, topic).keySet();
    }

    private NavigableMap<Integer, Placed> ofTopic(String groupId, String topic) {
        return byGroup.getOrDefault(groupId, Collections.emptyNavigableMap())
                .getOrDefault(topic, Collections.emptyNavigableMap());
    }

    /** Tells if an open transaction has an offset for the partition. */
    boolean isPending(String groupId, String topic, int partition) {
        Map<PartitionOfGroup, Set<Long>> pending = producersByGroup.get(groupId);
        return pending != null && pending.containsKey(new PartitionOfGroup(groupId, topic, partition));
    }

    boolean isPending(String groupId) {
        return producersByGroup.containsKey(groupId);
    }

    /** Visits each offset of an open transaction. Several transactions may have one for the same partition. */
    void forEachPending(String groupId, Visitor visitor) {
        producersByGroup
                .getOrDefault(groupId, Map.of())
                .forEach((key, producers) -> producers.forEach(producerId -> visitor.visit(
                        key.topic(),
                        key.partition(),
                        pendingByProducer.get(producerId).get(key).offset())));
    }

    /** An offset in an open transaction. */
    record Pending(long producerId, String topic, int partition, CommittedOffset offset) {}

    /** The pending offsets of a group that no later committed offset has replaced, in the order of the log. */
    List<Pending> pendingOf(String groupId) {
        Map<Long, Pending> byPlace = new TreeMap<>();
        producersByGroup.getOrDefault(groupId, Map.of()).forEach((key, producers) -> {
            Placed committed = ofTopic(groupId, key.topic()).get(key.partition());
            for (long producerId : producers) {
                Placed placed = pendingByProducer.get(producerId).get(key);
                if (committed == null || committed.place() < placed.place()) {
                    byPlace.put(placed.place(), new Pending(producerId, key.topic(), key.partition(), placed.offset()));
                }
            }
        });
        return List.copyOf(byPlace.values());
    }

    // The heap.

    public long heapBytes() {
        return heapBytes;
    }

    public long bytesOf(String groupId) {
        return bytesByGroup.getOrDefault(groupId, 0L);
    }

    /**
     * The most by which a record would raise {@link #heapBytes}.
     *
     * @param value null for a tombstone
     */
    public long growthBy(OffsetCommitKey key, OffsetCommitValue value, boolean isPending) {
        if (value == null) {
            return 0;
        }
        PartitionOfGroup name = new PartitionOfGroup(key.group(), key.topic(), key.partition());
        return isPending ? pendingBytes(name, value.metadata()) : growthBy(name, value.metadata());
    }

    private long growthBy(PartitionOfGroup name, String metadata) {
        NavigableMap<Integer, Placed> partitions = ofTopic(name.groupId(), name.topic());
        Placed there = partitions.get(name.partition());
        if (there != null) {
            return HeapBytes.of(metadata) - HeapBytes.of(there.offset().metadata());
        }
        return OFFSET_BYTES
                + HeapBytes.of(metadata)
                + (partitions.isEmpty() ? TREE_BYTES + HeapBytes.of(name.topic()) : 0)
                + (byGroup.containsKey(name.groupId()) ? 0 : TREE_BYTES + 2 * HeapBytes.of(name.groupId()));
    }

    private static long pendingBytes(PartitionOfGroup name, String metadata) {
        return PENDING_BYTES + 2 * HeapBytes.of(name.groupId()) + HeapBytes.of(name.topic()) + HeapBytes.of(metadata);
    }

    private void count(String groupId, long bytes) {
        if (bytes != 0) {
            heapBytes += bytes;
            bytesByGroup.merge(groupId, bytes, (before, more) -> before + more == 0 ? null : before + more);
        }
    }

    /** @param placed null if there was none */
    private void uncountPending(PartitionOfGroup name, Placed placed) {
        count(
                name.groupId(),
                placed == null ? 0 : -pendingBytes(name, placed.offset().metadata()));
    }

    // Applying.

    /** @param value null to remove the offset, also from open transactions */
    public void apply(OffsetCommitKey key, OffsetCommitValue value) {
        PartitionOfGroup name = new PartitionOfGroup(key.group(), key.topic(), key.partition());
        if (value == null) {
            remove(name);
            removePending(name);
        } else {
            put(name, new Placed(nextPlace(), CommittedOffset.of(value)));
        }
    }

    /** Adds an offset to a producer's open transaction. A removal takes effect at once. */
    public void applyPending(long producerId, OffsetCommitKey key, OffsetCommitValue value) {
        if (value == null) {
            apply(key, null);
            return;
        }
        PartitionOfGroup name = new PartitionOfGroup(key.group(), key.topic(), key.partition());
        Placed replaced = pendingByProducer
                .computeIfAbsent(producerId, any -> new TreeMap<>())
                .put(name, new Placed(nextPlace(), CommittedOffset.of(value)));
        uncountPending(name, replaced);
        count(name.groupId(), pendingBytes(name, value.metadata()));
        producersByGroup
                .computeIfAbsent(name.groupId(), any -> new TreeMap<>())
                .computeIfAbsent(name, any -> new TreeSet<>())
                .add(producerId);
    }

    /** Commits or drops the pending offsets of a producer. */
    public void endTransaction(long producerId, boolean committed) {
        Map<PartitionOfGroup, Placed> pending = pendingByProducer.remove(producerId);
        if (pending == null) {
            return;
        }
        pending.forEach((name, placed) -> {
            forget(name, producerId);
            uncountPending(name, placed);
            Placed there = ofTopic(name.groupId(), name.topic()).get(name.partition());
            if (committed && (there == null || there.place() < placed.place())) {
                put(name, placed);
            }
        });
    }

    /** The groups for which a producer has offsets in an open transaction. */
    public List<String> groupIdsPendingFor(long producerId) {
        return pendingByProducer.getOrDefault(producerId, Map.of()).keySet().stream()
                .map(PartitionOfGroup::groupId)
                .distinct()
                .toList();
    }

    private long nextPlace() {
        placesGiven++;
        return placesGiven;
    }

    private void put(PartitionOfGroup name, Placed placed) {
        count(name.groupId(), growthBy(name, placed.offset().metadata()));
        byGroup.computeIfAbsent(name.groupId(), any -> new TreeMap<>())
                .computeIfAbsent(name.topic(), any -> new TreeMap<>())
                .put(name.partition(), placed);
    }

    private void remove(PartitionOfGroup name) {
        NavigableMap<String, NavigableMap<Integer, Placed>> topics = byGroup.get(name.groupId());
        NavigableMap<Integer, Placed> partitions = topics == null ? null : topics.get(name.topic());
        if (partitions == null) {
            return;
        }
        Placed removed = partitions.remove(name.partition());
        if (partitions.isEmpty()) {
            topics.remove(name.topic());
        }
        if (topics.isEmpty()) {
            byGroup.remove(name.groupId());
        }
        if (removed != null) {
            count(name.groupId(), -growthBy(name, removed.offset().metadata()));
        }
    }

    private void removePending(PartitionOfGroup name) {
        Map<PartitionOfGroup, Set<Long>> ofGroup = producersByGroup.get(name.groupId());
        Set<Long> producers = ofGroup == null ? Set.of() : ofGroup.getOrDefault(name, Set.of());
        for (long producerId : Set.copyOf(producers)) {
            Map<PartitionOfGroup, Placed> pending = pendingByProducer.get(producerId);
            uncountPending(name, pending.remove(name));
            if (pending.isEmpty()) {
                pendingByProducer.remove(producerId);
            }
            forget(name, producerId);
        }
    }

    private void forget(PartitionOfGroup name, long producerId) {
        Map<PartitionOfGroup, Set<Long>> ofGroup = producersByGroup.get(name.groupId());
        Set<Long> producers = ofGroup.get(name);
        producers.remove(producerId);
        if (producers.isEmpty()) {
            ofGroup.remove(name);
        }
        if (ofGroup.isEmpty()) {
            producersByGroup.remove(name.groupId());
        }
    }

    /** The whole content, so that tests can compare two books. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        byGroup.keySet()
                .forEach(groupId -> forEach(
                        groupId,
                        (topic, partition, offset) -> text.append(groupId)
                                .append('/')
                                .append(topic)
                                .append('-')
                                .append(partition)
                                .append('=')
                                .append(offset)
                                .append('\n')));
        pendingByProducer.forEach((producerId, pending) -> pending.forEach((name, placed) -> text.append(producerId)
                .append(": ")
                .append(name)
                .append('=')
                .append(placed.offset())
                .append('\n')));
        return text.toString();
    }
}
