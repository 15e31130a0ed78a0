package io.ottla.tools.scan;

import io.ottla.broker.text.placement.KeySample;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.TopicPartition;

/** Reads a few keys of a topic, at a cost that does not grow with the topic. */
public final class KeySampling {
    /** A topic's first partitions have been there all along. */
    private static final int PARTITIONS_MAX = 6;

    private static final int OFFSETS_MAX = 100;
    private static final int PARTITION_KEYS_MAX = 100;
    private static final int PARTITION_BYTES_MAX = 1 << 20;

    private final Scan scan;
    private final Map<TopicPartition, Range> logs;
    private final KeySample sample = new KeySample();

    /** @param logs the offsets of one topic's partitions */
    public KeySampling(Scan scan, Map<TopicPartition, Range> logs) {
        this.scan = scan;
        this.logs = logs;
    }

    /** Goes by the number of keys, since compaction leaves few records in a log's first offsets. */
    public KeySampling withOldest() {
        return with(log -> log);
    }

    public KeySampling withNewest() {
        return with(log -> log.within(new Range(log.end() - OFFSETS_MAX, Long.MAX_VALUE)));
    }

    public KeySample sample() {
        return sample;
    }

    private KeySampling with(UnaryOperator<Range> part) {
        Map<TopicPartition, Range> ranges = new HashMap<>();
        logs.keySet().stream()
                .filter(partition -> !logs.get(partition).isEmpty())
                .sorted(Comparator.comparingInt(TopicPartition::partition))
                .limit(PARTITIONS_MAX)
                .forEach(partition -> ranges.put(partition, part.apply(logs.get(partition))));
        Map<Integer, Integer> bytesRead = new HashMap<>();
        Map<Integer, Integer> keysRead = new HashMap<>();
        scan.read(ranges, record -> {
            // A tombstone may have followed its key into a former partition.
            if (record.key() != null && record.value() != null) {
                sample.add(record.key(), record.partition());
                if (keysRead.merge(record.partition(), 1, Integer::sum) == PARTITION_KEYS_MAX) {
                    return Scan.Next.PARTITION;
                }
            }
            return bytesRead.merge(record.partition(), Scan.heapBytesOf(record), Integer::sum) < PARTITION_BYTES_MAX
                    ? Scan.Next.RECORD
                    : Scan.Next.PARTITION;
        });
        return this;
    }
}
