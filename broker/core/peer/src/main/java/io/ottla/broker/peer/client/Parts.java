package io.ottla.broker.peer.client;

import io.ottla.storage.TopicPartition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/** Splits lists in the ways that requests need. */
public final class Parts {
    /** Half of the metadata records that a controller writes for one request at most. */
    static final int RECORDS_OF_REQUEST_MAX = 5_000;

    private Parts() {}

    /** Splits a list into portions, in order. An empty list has none. */
    public static <T> List<List<T>> ofAtMost(int size, List<T> all) {
        return IntStream.range(0, Math.ceilDiv(all.size(), size))
                .mapToObj(index -> all.subList(index * size, Math.min(all.size(), (index + 1) * size)))
                .toList();
    }

    /** Splits a list into portions of at most this weight, in order. A heavier element is a portion by itself. */
    public static <T> List<List<T>> ofWeight(long weightMax, Collection<T> all, ToLongFunction<T> weightOf) {
        List<List<T>> portions = new ArrayList<>();
        long room = 0;
        for (T element : all) {
            long weight = weightOf.applyAsLong(element);
            if (portions.isEmpty() || weight > room) {
                portions.add(new ArrayList<>());
                room = weightMax;
            }
            portions.getLast().add(element);
            room -= weight;
        }
        return portions;
    }

    /** Builds the elements of a request: one for each partition, inside one for each topic, in the order of the names. */
    static <P, T> List<T> byTopic(
            Collection<TopicPartition> names,
            Function<TopicPartition, P> partition,
            BiFunction<String, List<P>, T> topic) {
        Map<String, List<P>> sorted = new TreeMap<>();
        for (TopicPartition name : names) {
            sorted.computeIfAbsent(name.topic(), unused -> new ArrayList<>()).add(partition.apply(name));
        }
        List<T> topics = new ArrayList<>();
        sorted.forEach((name, own) -> topics.add(topic.apply(name, own)));
        return topics;
    }
}
