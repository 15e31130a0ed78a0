package io.ottla.tools.read;

import io.ottla.tools.scan.Range;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;

/** Follows the ends of partitions, to find the records that are written during a read. */
final class Tail {
    private final Consumer<byte[], byte[]> consumer;
    private final Map<TopicPartition, Long> ends;

    Tail(Consumer<byte[], byte[]> consumer, Map<TopicPartition, Long> ends) {
        this.consumer = consumer;
        this.ends = new HashMap<>(ends);
    }

    Tail copy() {
        return new Tail(consumer, ends);
    }

    /** Returns the offsets that were written since the last call. No range is empty. */
    Map<TopicPartition, Range> advance() {
        Map<TopicPartition, Range> added = new HashMap<>();
        if (!ends.isEmpty()) {
            Map<TopicPartition, Long> present = consumer.endOffsets(ends.keySet());
            ends.forEach((partition, end) -> added.put(partition, new Range(end, present.get(partition))));
        }
        added.values().removeIf(Range::isEmpty);
        added.forEach((partition, range) -> ends.put(partition, range.end()));
        return added;
    }
}
