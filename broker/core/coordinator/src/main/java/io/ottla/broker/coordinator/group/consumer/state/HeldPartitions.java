package io.ottla.broker.coordinator.group.consumer.state;

import io.ottla.broker.coordinator.group.part.PartitionSet;
import io.ottla.wire.io.Uuid;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The partitions that a member holds, each with the epoch in which it was assigned. The epoch exposes late commits. For
 * example, a member sends a commit, loses the partition, and gets it back. The commit then has an older epoch than the
 * partition. Immutable.
 *
 * @param epochs the epochs by topic and partition. Each topic has at least one partition
 */
public record HeldPartitions(SortedMap<Uuid, SortedMap<Integer, Integer>> epochs) {
    public static final HeldPartitions NONE = new HeldPartitions(Collections.emptySortedMap());

    public HeldPartitions {
        epochs = Collections.unmodifiableSortedMap(epochs);
    }

    public boolean isEmpty() {
        return epochs.isEmpty();
    }

    public boolean contains(Uuid topic, int partition) {
        SortedMap<Integer, Integer> ofTopic = epochs.get(topic);
        return ofTopic != null && ofTopic.containsKey(partition);
    }

    /** The epoch in which the partition was assigned; empty if the member does not hold it. */
    public OptionalInt epochOf(Uuid topic, int partition) {
        SortedMap<Integer, Integer> ofTopic = epochs.get(topic);
        Integer epoch = ofTopic == null ? null : ofTopic.get(partition);
        return epoch == null ? OptionalInt.empty() : OptionalInt.of(epoch);
    }

    public PartitionSet partitions() {
        PartitionSet.Builder builder = new PartitionSet.Builder();
        epochs.forEach((topic, ofTopic) -> ofTopic.keySet().forEach(partition -> builder.add(topic, partition)));
        return builder.build();
    }

    public List<Integer> of(Uuid topic) {
        SortedMap<Integer, Integer> ofTopic = epochs.get(topic);
        return ofTopic == null ? List.of() : new ArrayList<>(ofTopic.keySet());
    }

    /** The union of both sets. A partition in both keeps its epoch from {@code others}. */
    public HeldPartitions and(HeldPartitions others) {
        if (others.isEmpty()) {
            return this;
        }
        Builder builder = new Builder();
        forEach(builder::put);
        others.forEach(builder::put);
        return builder.build();
    }

    /** A copy in which all partitions were assigned in {@code epoch}. */
    public HeldPartitions allSince(int epoch) {
        Builder builder = new Builder();
        forEach((topic, partition, ignored) -> builder.put(topic, partition, epoch));
        return builder.build();
    }

    public void forEach(Visitor visitor) {
        for (Map.Entry<Uuid, SortedMap<Integer, Integer>> topic : epochs.entrySet()) {
            topic.getValue().forEach((partition, epoch) -> visitor.visit(topic.getKey(), partition, epoch));
        }
    }

    /** Receives each partition. */
    @FunctionalInterface
    public interface Visitor {
        void visit(Uuid topic, int partition, int epoch);
    }

    /** Builds one set of partitions. Do not use it again after {@code build}. */
    public static final class Builder {
        private final SortedMap<Uuid, SortedMap<Integer, Integer>> epochs = new TreeMap<>();

        public Builder put(Uuid topic, int partition, int epoch) {
            epochs.computeIfAbsent(topic, absent -> new TreeMap<>()).put(partition, epoch);
            return this;
        }

        public HeldPartitions build() {
            return epochs.isEmpty() ? NONE : new HeldPartitions(epochs);
        }
    }
}
