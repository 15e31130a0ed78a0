package io.ottla.tools.read;

import io.ottla.tools.scan.KeySampling;
import io.ottla.tools.scan.Range;
import io.ottla.tools.scan.Scan;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Merges partitions by their timestamps, so that a key with records in several partitions ends with its newest record.
 * Each partition keeps its order, whatever its timestamps are. The heap holds only the next records of each partition.
 */
final class TimeOrder {
    /** Up to this many offsets, merging costs less than finding out if it is needed. */
    private static final long FEW_OFFSETS = 10_000;

    private static final long HELD_BYTES_MAX = Runtime.getRuntime().maxMemory() / 6;
    private static final long PARTITION_BYTES_MAX = 4 << 20;

    /** The next records of one partition. */
    private static final class Lane {
        private final Deque<ConsumerRecord<byte[], byte[]>> held = new ArrayDeque<>();
        private final TopicPartition partition;
        private long heldBytes;
        private Range unread;

        /** The timestamp of the first unread record, if that is too large to be held. It is read again at its turn. */
        private OptionalLong largeMs = OptionalLong.empty();

        Lane(TopicPartition partition, Range range) {
            this.partition = partition;
            unread = range;
        }

        boolean hasNext() {
            return !held.isEmpty() || largeMs.isPresent();
        }

        long nextMs() {
            return held.isEmpty() ? largeMs.orElseThrow() : held.getFirst().timestamp();
        }
    }

    private final Scan scan;
    private final Map<TopicPartition, Lane> lanes = new LinkedHashMap<>();
    private final Predicate<ConsumerRecord<byte[], byte[]>> filter;
    private final long laneBytesMax;

    TimeOrder(Scan scan, Map<TopicPartition, Range> ranges, Predicate<ConsumerRecord<byte[], byte[]>> filter) {
        this.scan = scan;
        this.filter = filter;
        ranges.forEach((partition, range) -> lanes.put(partition, new Lane(partition, range)));
        lanes.values().removeIf(lane -> lane.unread.isEmpty());
        laneBytesMax = Math.min(PARTITION_BYTES_MAX, HELD_BYTES_MAX / Math.max(1, lanes.size()));
    }

    /**
     * Tells if a key may have records in several of the ranges. That is unlikely if one partitioner explains a topic's
     * oldest and newest keys.
     */
    static boolean isNeeded(Scan scan, Map<TopicPartition, Range> ranges, Map<String, Integer> partitionCounts) {
        for (var topic : partitionCounts.entrySet()) {
            Map<TopicPartition, Range> own = new HashMap<>(ranges);
            own.entrySet()
                    .removeIf(entry -> !entry.getKey().topic().equals(topic.getKey())
                            || entry.getValue().isEmpty());
            long offsets = own.values().stream()
                    .mapToLong(range -> range.end() - range.from())
                    .sum();
            if (own.size() > 1 && (offsets <= FEW_OFFSETS || hasStrayKeys(scan, own, topic.getValue()))) {
                return true;
            }
        }
        return false;
    }

    private static boolean hasStrayKeys(Scan scan, Map<TopicPartition, Range> ranges, int partitionCount) {
        return new KeySampling(scan, ranges)
                .withOldest()
                .withNewest()
                .sample()
                .partitionerOfAll(partitionCount)
                .isEmpty();
    }

    /** Passes on the records that the filter accepts. Returns false if the visitor has stopped. */
    boolean read(Scan.Visitor visitor) {
        fill();
        Queue<Lane> oldestFirst = new PriorityQueue<>(
                Comparator.comparingLong(Lane::nextMs).thenComparingInt(lane -> lane.partition.partition()));
        lanes.values().stream().filter(Lane::hasNext).forEach(oldestFirst::add);
        while (!oldestFirst.isEmpty()) {
            Lane oldest = oldestFirst.remove();
            if (!passNext(oldest, visitor)) {
                return false;
            }
            if (!oldest.hasNext() && !oldest.unread.isEmpty()) {
                fill();
            }
            if (oldest.hasNext()) {
                oldestFirst.add(oldest);
            }
        }
        return true;
    }

    /** Returns false if the visitor has stopped. */
    private boolean passNext(Lane lane, Scan.Visitor visitor) {
        if (lane.held.isEmpty()) {
            long offset = lane.unread.from();
            lane.unread = new Range(offset + 1, lane.unread.end());
            lane.largeMs = OptionalLong.empty();
            return scan.read(Map.of(lane.partition, new Range(offset, offset + 1)), visitor);
        }
        ConsumerRecord<byte[], byte[]> record = lane.held.removeFirst();
        lane.heldBytes -= Scan.heapBytesOf(record);
        return visitor.visit(record) != Scan.Next.STOP;
    }

    /** Reads on in each partition whose lane is at most half full. */
    private void fill() {
        Map<TopicPartition, Range> ranges = new HashMap<>();
        lanes.forEach((partition, lane) -> {
            if (lane.largeMs.isEmpty() && lane.heldBytes <= laneBytesMax / 2) {
                ranges.put(partition, lane.unread);
                lane.unread = new Range(lane.unread.end(), lane.unread.end());
            }
        });
        scan.read(ranges, this::hold);
    }

    private Scan.Next hold(ConsumerRecord<byte[], byte[]> record) {
        if (!filter.test(record)) {
            return Scan.Next.RECORD;
        }
        Lane lane = lanes.get(new TopicPartition(record.topic(), record.partition()));
        int bytes = Scan.heapBytesOf(record);
        if (bytes > laneBytesMax) {
            lane.largeMs = OptionalLong.of(record.timestamp());
            lane.unread = new Range(record.offset(), lane.unread.end());
            return Scan.Next.PARTITION;
        }
        lane.held.add(record);
        lane.heldBytes += bytes;
        if (lane.heldBytes < laneBytesMax) {
            return Scan.Next.RECORD;
        }
        lane.unread = new Range(record.offset() + 1, lane.unread.end());
        return Scan.Next.PARTITION;
    }
}
