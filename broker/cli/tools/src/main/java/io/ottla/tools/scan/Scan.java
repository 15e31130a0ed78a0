package io.ottla.tools.scan;

import io.ottla.tools.command.FailedException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;

/** Passes on the records of ranges of offsets. Those of one partition come in order. */
public final class Scan {
    private static final Duration POLL = Duration.ofMillis(200);

    /** A range with an end fails after this time without progress. That is enough for the election of a leader. */
    private static final Duration STALL_MAX = Duration.ofMinutes(1);

    /** The heap of a record or a header, besides its bytes. */
    private static final int OVERHEAD_BYTES = 200;

    public enum Next {
        RECORD,
        PARTITION,
        STOP
    }

    public interface Visitor {
        Next visit(ConsumerRecord<byte[], byte[]> record);
    }

    public interface Observer {
        /** Called after each poll, with the numbers of offsets that are passed and that the ranges have. */
        default void polled(long passed, long total) {}

        void warn(String message);

        /** Tells of records that the scan has missed. */
        default void warnOfFlaw(String message) {
            warn(message);
        }
    }

    private final Consumer<byte[], byte[]> consumer;
    private final Observer observer;

    /** The rest of each range that is not read to its end. */
    private final Map<TopicPartition, Range> open = new HashMap<>();

    private long passed;
    private long total;
    private boolean hasMetGap;

    public Scan(Consumer<byte[], byte[]> consumer, Observer observer) {
        this.consumer = consumer;
        this.observer = observer;
    }

    /** Also reads the headers. Until its name and value are read, a header keeps its whole response in the heap. */
    public static int heapBytesOf(ConsumerRecord<byte[], byte[]> record) {
        int bytes = OVERHEAD_BYTES + lengthOf(record.key()) + lengthOf(record.value());
        for (Header header : record.headers()) {
            bytes += OVERHEAD_BYTES + header.key().length() + lengthOf(header.value());
        }
        return bytes;
    }

    private static int lengthOf(byte[] bytes) {
        return bytes == null ? 0 : bytes.length;
    }

    /** Reads the ranges to their ends. Returns false if the visitor has stopped the scan. */
    public boolean read(Map<TopicPartition, Range> ranges, Visitor visitor) {
        open.clear();
        passed = 0;
        total = 0;
        add(ranges);
        long stalledNanos = 0;
        while (!open.isEmpty()) {
            long passedBefore = passed;
            long startNanos = System.nanoTime();
            if (!poll(visitor)) {
                return false;
            }
            stalledNanos = passed > passedBefore ? 0 : stalledNanos + System.nanoTime() - startNanos;
            if (stalledNanos > STALL_MAX.toNanos() && !open.isEmpty()) {
                TopicPartition stalled = open.keySet().iterator().next();
                throw new FailedException("the read is incomplete: " + stalled + " has sent no records for "
                        + STALL_MAX.toSeconds() + " s, at offset "
                        + open.get(stalled).from()
                        + "; 'ottla status' may tell why");
            }
        }
        return true;
    }

    /** Adds ranges to those that {@link #poll} reads. */
    public void add(Map<TopicPartition, Range> ranges) {
        Map<TopicPartition, Range> added = new HashMap<>(ranges);
        added.values().removeIf(Range::isEmpty);
        if (!added.isEmpty()) {
            open.putAll(added);
            consumer.assign(open.keySet());
        }
        added.forEach((partition, range) -> {
            consumer.seek(partition, range.from());
            total += range.hasEnd() ? range.end() - range.from() : 0;
        });
    }

    /** Waits a moment for records. Returns false if the visitor has stopped the scan. */
    public boolean poll(Visitor visitor) {
        int openBefore = open.size();
        try {
            if (!visit(consumer.poll(POLL), visitor)) {
                return false;
            }
        } catch (OffsetOutOfRangeException gone) {
            skipDeleted(gone.offsetOutOfRangePartitions());
        }
        if (open.size() < openBefore && !open.isEmpty()) {
            // A paused partition would keep its fetched records in the heap.
            consumer.assign(open.keySet());
        }
        observer.polled(passed, total);
        return true;
    }

    private boolean visit(ConsumerRecords<byte[], byte[]> records, Visitor visitor) {
        records.nextOffsets()
                .forEach((partition, next) -> noteGap(partition, records.records(partition), next.offset()));
        for (TopicPartition partition : records.partitions()) {
            long end = open.get(partition).end();
            for (ConsumerRecord<byte[], byte[]> record : records.records(partition)) {
                Next next = record.offset() < end ? visitor.visit(record) : Next.PARTITION;
                if (next == Next.STOP) {
                    return false;
                }
                if (next == Next.PARTITION) {
                    advance(partition, end);
                    break;
                }
            }
        }
        // The position also moves past the markers of transactions, aborted records and the gaps of compaction.
        records.nextOffsets().forEach((partition, next) -> advance(partition, next.offset()));
        return true;
    }

    private void noteGap(TopicPartition partition, List<ConsumerRecord<byte[], byte[]>> polled, long nextOffset) {
        Range rest = open.get(partition);
        if (rest != null && !hasMetGap) {
            long count = nextOffset <= rest.end()
                    ? polled.size()
                    : polled.stream()
                            .filter(record -> rest.contains(record.offset()))
                            .count();
            hasMetGap = count < Math.min(nextOffset, rest.end()) - rest.from();
        }
    }

    /** True if any range so far had an offset without a record, as after compaction or a transaction. */
    public boolean hasMetGap() {
        return hasMetGap;
    }

    private void advance(TopicPartition partition, long offset) {
        Range rest = open.remove(partition);
        if (rest != null) {
            passed += Math.min(offset, rest.end()) - rest.from();
            if (offset < rest.end()) {
                open.put(partition, new Range(offset, rest.end()));
            }
        }
    }

    private void skipDeleted(Map<TopicPartition, Long> positions) {
        consumer.beginningOffsets(positions.keySet()).forEach((partition, start) -> {
            long position = positions.get(partition);
            if (start <= position) {
                throw new FailedException(partition + " no longer reaches offset " + position
                        + "; its log was truncated, or the topic was created again");
            }
            observer.warnOfFlaw("offsets " + position + " to " + (start - 1) + " of " + partition
                    + " were deleted before they were read");
            consumer.seek(partition, start);
            advance(partition, start);
        });
    }
}
