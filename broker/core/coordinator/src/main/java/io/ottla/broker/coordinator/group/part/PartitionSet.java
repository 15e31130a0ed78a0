package io.ottla.broker.coordinator.group.part;

import io.ottla.wire.io.Uuid;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A set of partitions. Immutable, and sorted by topic id and partition. */
public final class PartitionSet {
    public static final PartitionSet EMPTY = new PartitionSet(new TreeMap<>());

    private static final int[] NONE = {};

    /** Sorted partitions without duplicates. Each topic has at least one. */
    private final NavigableMap<Uuid, int[]> partitions;

    private PartitionSet(NavigableMap<Uuid, int[]> partitions) {
        this.partitions = partitions;
    }

    /** All partitions of these topics. */
    public static PartitionSet allOf(Stream<TopicsView.Topic> topics) {
        Builder all = new Builder();
        topics.forEach(topic -> all.addAll(
                topic.id(), IntStream.range(0, topic.partitionCount()).boxed().toList()));
        return all.build();
    }

    /** Reads the topics of a record or a message. */
    public static <T> PartitionSet read(List<T> topics, Function<T, Uuid> id, Function<T, List<Integer>> partitions) {
        Builder all = new Builder();
        topics.forEach(topic -> all.addAll(id.apply(topic), partitions.apply(topic)));
        return all.build();
    }

    /** The number of partitions. */
    public int size() {
        int size = 0;
        for (int[] ofTopic : partitions.values()) {
            size += ofTopic.length;
        }
        return size;
    }

    public boolean isEmpty() {
        return partitions.isEmpty();
    }

    public Set<Uuid> topics() {
        return partitions.keySet();
    }

    public boolean contains(Uuid topic, int partition) {
        return Arrays.binarySearch(partitions.getOrDefault(topic, NONE), partition) >= 0;
    }

    public List<Integer> of(Uuid topic) {
        return Arrays.stream(partitions.getOrDefault(topic, NONE)).boxed().toList();
    }

    public void forEach(ObjIntConsumer<Uuid> action) {
        for (Map.Entry<Uuid, int[]> topic : partitions.entrySet()) {
            for (int partition : topic.getValue()) {
                action.accept(topic.getKey(), partition);
            }
        }
    }

    public PartitionSet plus(PartitionSet more) {
        Builder all = new Builder();
        forEach(all::add);
        more.forEach(all::add);
        return all.build();
    }

    public PartitionSet minus(PartitionSet unwanted) {
        Builder rest = new Builder();
        forEach((topic, partition) -> {
            if (!unwanted.contains(topic, partition)) {
                rest.add(topic, partition);
            }
        });
        return rest.build();
    }

    /** The partitions of the wanted topics. */
    public PartitionSet ofTopics(Predicate<Uuid> wanted) {
        NavigableMap<Uuid, int[]> kept = new TreeMap<>(partitions);
        kept.keySet().removeIf(wanted.negate());
        return new PartitionSet(kept);
    }

    /** One item for each topic, made of its id and its partitions. */
    public <T> List<T> byTopic(BiFunction<Uuid, List<Integer>, T> item) {
        return topics().stream().map(topic -> item.apply(topic, of(topic))).toList();
    }

    @Override
    public boolean equals(Object other) {
        if (!(other instanceof PartitionSet that) || !partitions.keySet().equals(that.partitions.keySet())) {
            return false;
        }
        for (Map.Entry<Uuid, int[]> topic : partitions.entrySet()) {
            if (!Arrays.equals(topic.getValue(), that.partitions.get(topic.getKey()))) {
                return false;
            }
        }
        return true;
    }

    @Override
    public int hashCode() {
        int hash = 0;
        for (Map.Entry<Uuid, int[]> topic : partitions.entrySet()) {
            hash = 31 * hash + topic.getKey().hashCode() + Arrays.hashCode(topic.getValue());
        }
        return hash;
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        partitions.forEach((topic, ofTopic) ->
                text.append(text.isEmpty() ? "" : ", ").append(topic).append(Arrays.toString(ofTopic)));
        return text.toString();
    }

    /** Builds one set of partitions. Do not use it again after {@code build}. */
    public static final class Builder {
        private final NavigableMap<Uuid, List<Integer>> partitions = new TreeMap<>();

        public Builder add(Uuid topic, int partition) {
            partitions.computeIfAbsent(topic, absent -> new ArrayList<>()).add(partition);
            return this;
        }

        public Builder addAll(Uuid topic, List<Integer> more) {
            if (!more.isEmpty()) {
                partitions.computeIfAbsent(topic, absent -> new ArrayList<>()).addAll(more);
            }
            return this;
        }

        public PartitionSet build() {
            if (partitions.isEmpty()) {
                return EMPTY;
            }
            NavigableMap<Uuid, int[]> built = new TreeMap<>();
            partitions.forEach((topic, ofTopic) -> built.put(
                    topic,
                    ofTopic.stream()
                            .mapToInt(Integer::intValue)
                            .sorted()
                            .distinct()
                            .toArray()));
            return new PartitionSet(built);
        }
    }
}
