package io.ottla.tools.read;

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
import org.apache.kafka.common.header.Header;

/**
 * Finds the newest matching records of all partitions together. It reads backwards in growing windows, since the
 * offsets do not tell how many records a window has: compaction, transactions and the filter leave some out.
 *
 * <p>Only the places of the records are kept. A second pass reads the records themselves.
 */
final class LastRecords {
    private static final int WINDOW_MIN = 10;
    private static final int WINDOW_GROWTH = 4;

    /** The windows of all partitions together add about this many matches before the oldest matches are dropped. */
    private static final int ROUND_MATCHES_MAX = 500_000;

    /** Up to this size, the records are held in the heap, and printed in the order of their timestamps. */
    private static final long SORTED_BYTES_MAX = 16 << 20;

    /** The heap of a record or a header, besides its bytes. */
    private static final int OVERHEAD_BYTES = 200;

    private record Match(long offset, long timestampMs, int bytes) {}

    /** The end of one partition. */
    private static final class Tail {
        /** The offsets that are still to search. */
        private Range unread;

        private final Deque<Match> matches = new ArrayDeque<>();
        private final Deque<Match> inWindow = new ArrayDeque<>();

        /** The timestamp of the first record in the last window. */
        private OptionalLong reachedMs = OptionalLong.empty();

        Tail(Range range) {
            unread = range;
        }

        void close() {
            unread = new Range(0, 0);
        }
    }

    private final Map<TopicPartition, Tail> tails = new LinkedHashMap<>();
    private final Scan scan;
    private final int count;

    LastRecords(Scan scan, Map<TopicPartition, Range> ranges, int count) {
        this.scan = scan;
        this.count = count;
        ranges.forEach((partition, range) -> tails.put(partition, new Tail(range)));
    }

    /**
     * Passes on the records from each partition's first chosen one to its last. Returns false if the visitor has
     * stopped.
     */
    boolean read(Predicate<ConsumerRecord<byte[], byte[]>> filter, Scan.Visitor visitor) {
        long window = Math.min(count, Math.max(WINDOW_MIN, count / tails.size() + 1));
        while (count > 0 && tails.values().stream().anyMatch(tail -> !tail.unread.isEmpty())) {
            search(window, filter);
            keepNewest();
            window = Math.min(window * WINDOW_GROWTH, windowMax());
        }
        Map<TopicPartition, Range> ranges = new HashMap<>();
        long bytes = 0;
        for (var entry : tails.entrySet()) {
            Deque<Match> matches = entry.getValue().matches;
            if (!matches.isEmpty()) {
                ranges.put(
                        entry.getKey(),
                        new Range(matches.getFirst().offset(), matches.getLast().offset() + 1));
                bytes += matches.stream().mapToLong(Match::bytes).sum();
                matches.clear();
            }
        }
        return bytes > SORTED_BYTES_MAX ? scan.read(ranges, visitor) : readSorted(ranges, filter, visitor);
    }

    /** A window adds at most {@code count} matches, so only a large count limits the windows. */
    private long windowMax() {
        long open =
                tails.values().stream().filter(tail -> !tail.unread.isEmpty()).count();
        return open * count <= ROUND_MATCHES_MAX ? Integer.MAX_VALUE : Math.max(WINDOW_MIN, ROUND_MATCHES_MAX / open);
    }

    private void search(long window, Predicate<ConsumerRecord<byte[], byte[]>> filter) {
        Map<TopicPartition, Range> windows = new HashMap<>();
        tails.forEach((partition, tail) -> {
            Range range = tail.unread.within(new Range(tail.unread.end() - window, Long.MAX_VALUE));
            windows.put(partition, range);
            tail.unread = new Range(tail.unread.from(), range.from());
            tail.reachedMs = OptionalLong.empty();
        });
        scan.read(windows, record -> {
            Tail tail = tails.get(partitionOf(record));
            if (tail.reachedMs.isEmpty()) {
                tail.reachedMs = OptionalLong.of(record.timestamp());
            }
            if (filter.test(record)) {
                tail.inWindow.add(new Match(record.offset(), record.timestamp(), bytesOf(record)));
                if (tail.inWindow.size() + tail.matches.size() > count) {
                    tail.inWindow.removeFirst();
                }
            }
            return Scan.Next.RECORD;
        });
        for (Tail tail : tails.values()) {
            while (!tail.inWindow.isEmpty()) {
                tail.matches.addFirst(tail.inWindow.removeLast());
            }
        }
    }

    /** Drops the oldest matches, and ends the search in each partition whose unread records are older than those kept. */
    private void keepNewest() {
        Queue<Tail> oldestFirst = new PriorityQueue<>(
                Comparator.comparingLong(tail -> tail.matches.getFirst().timestampMs()));
        tails.values().stream().filter(tail -> !tail.matches.isEmpty()).forEach(oldestFirst::add);
        long found = oldestFirst.stream().mapToLong(tail -> tail.matches.size()).sum();
        for (; found > count; found--) {
            Tail oldest = oldestFirst.remove();
            oldest.matches.removeFirst();
            oldest.close();
            if (!oldest.matches.isEmpty()) {
                oldestFirst.add(oldest);
            }
        }
        if (found == count) {
            long oldestMs = oldestFirst.element().matches.getFirst().timestampMs();
            tails.values().stream()
                    .filter(tail -> tail.matches.size() == count || tail.reachedMs.orElse(Long.MAX_VALUE) <= oldestMs)
                    .forEach(Tail::close);
        }
    }

    /** Merges the partitions by time. Each partition keeps its order, whatever its timestamps are. */
    private boolean readSorted(
            Map<TopicPartition, Range> ranges, Predicate<ConsumerRecord<byte[], byte[]>> filter, Scan.Visitor visitor) {
        Map<TopicPartition, Deque<ConsumerRecord<byte[], byte[]>>> held = new HashMap<>();
        scan.read(ranges, record -> {
            if (filter.test(record)) {
                // Until its name and value are read, a header keeps the whole response of its fetch in the heap.
                record.headers().forEach(header -> {
                    header.key();
                    header.value();
                });
                held.computeIfAbsent(partitionOf(record), partition -> new ArrayDeque<>())
                        .add(record);
            }
            return Scan.Next.RECORD;
        });
        Queue<Deque<ConsumerRecord<byte[], byte[]>>> oldestFirst = new PriorityQueue<>(
                Comparator.comparingLong(records -> records.getFirst().timestamp()));
        oldestFirst.addAll(held.values());
        while (!oldestFirst.isEmpty()) {
            Deque<ConsumerRecord<byte[], byte[]>> oldest = oldestFirst.remove();
            if (visitor.visit(oldest.removeFirst()) == Scan.Next.STOP) {
                return false;
            }
            if (!oldest.isEmpty()) {
                oldestFirst.add(oldest);
            }
        }
        return true;
    }

    private static TopicPartition partitionOf(ConsumerRecord<?, ?> record) {
        return new TopicPartition(record.topic(), record.partition());
    }

    private static int bytesOf(ConsumerRecord<byte[], byte[]> record) {
        int bytes = OVERHEAD_BYTES + lengthOf(record.key()) + lengthOf(record.value());
        for (Header header : record.headers()) {
            bytes += OVERHEAD_BYTES + lengthOf(header.value());
        }
        return bytes;
    }

    private static int lengthOf(byte[] bytes) {
        return bytes == null ? 0 : bytes.length;
    }
}
