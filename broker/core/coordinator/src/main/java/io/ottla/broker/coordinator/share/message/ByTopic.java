package io.ottla.broker.coordinator.share.message;

import io.ottla.wire.io.Uuid;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Groups the partitions of a message by topic, in the order in which the topics first appear. */
final class ByTopic {
    private ByTopic() {}

    /**
     * @param partition makes the message's entry for an item
     * @param topic makes the message's entry for a topic, from those of its partitions
     */
    static <I, P, T> List<T> of(
            List<I> items, Function<I, Uuid> topicId, Function<I, P> partition, BiFunction<Uuid, List<P>, T> topic) {
        Map<Uuid, List<P>> partitions = new LinkedHashMap<>();
        for (I item : items) {
            partitions
                    .computeIfAbsent(topicId.apply(item), id -> new ArrayList<>())
                    .add(partition.apply(item));
        }
        List<T> topics = new ArrayList<>(partitions.size());
        partitions.forEach((id, entries) -> topics.add(topic.apply(id, entries)));
        return topics;
    }
}
