package io.ottla.broker.peer.client;

import io.ottla.storage.TopicPartition;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Splits lists in the ways that requests need. */
public final class Parts {
    private Parts() {}

    /** Splits a list into portions, in order. An empty list has none. */
    public static <T> List<List<T>> ofAtMost(int size, List<T> all) {
        return IntStream.range(0, Math.ceilDiv(all.size(), size))
                .mapToObj(index -> all.subList(index * size, Math.min(all.size(), (index + 1) * size)))
                .toList();
    }

    /** Builds one element of a request for each topic, in the order of the names. */
    static <T, R> List<R> byTopic(
            Collection<T> all, Function<T, TopicPartition> name, BiFunction<String, List<T>, R> element) {
        Map<String, List<T>> topics = all.stream()
                .collect(Collectors.groupingBy(each -> name.apply(each).topic(), TreeMap::new, Collectors.toList()));
        return topics.entrySet().stream()
                .map(topic -> element.apply(topic.getKey(), topic.getValue()))
                .toList();
    }

    static List<Integer> indexes(List<TopicPartition> partitions) {
        return partitions.stream().map(TopicPartition::partition).toList();
    }
}
