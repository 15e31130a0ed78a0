package io.ottla.tools.read;

import io.ottla.tools.scan.Range;
import io.ottla.tools.scan.Scan;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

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

    private record Match(long offset, long timestampMs) {}

    /** The end of one partition. */
    private static final class Tail {
        /** The offsets that are still to search. */
        private Range unread;

        private final Deque<Match> matches = new ArrayDeque<>();
        private final Deque<Match> inWindow = new ArrayDeque<>();

        Tail(Range range) {
            unread = range;
        }

        void close() {
            unread = new Range(0, 0);
        }
    }

    private final Map<TopicPartition, Tail> tails = new LinkedHashMap<>();
    private final Scan scan;
    private final Bounds bounds;
    private final int count;

    LastRecords(Scan scan, Bounds bounds, Map<TopicPartition, Range> ranges, int count) {
        this.scan = scan;
        this.bounds = bounds;
        this.count = count;
        ranges.forEach((partition, range) -> tails.put(partition, new Tail(range)));
    }

    /** Passes on the chosen records in the order of time. Returns false if the visitor has stopped. */
    boolean read(Predicate<ConsumerRecord<byte[], byte[]>> filter, Scan.Visitor visitor) {
        long window = Math.min(count, Math.max(WINDOW_MIN, count / tails.size() + 1));
        while (count > 0 && tails.values().stream().anyMatch(tail -> !tail.unread.isEmpty())) {
            search(window, filter);
            keepNewest();
            window = Math.min(window * WINDOW_GROWTH, windowMax());
        }
        Map<TopicPartition, Range> ranges = new HashMap<>();
        for (var entry : tails.entrySet()) {
            Deque<Match> matches = entry.getValue().matches;
            if (!matches.isEmpty()) {
                ranges.put(
                        entry.getKey(),
                        new Range(matches.getFirst().offset(), matches.getLast().offset() + 1));
                matches.clear();
            }
        }
        return new TimeOrder(scan, ranges, filter).read(visitor);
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
        });
        scan.read(windows, record -> {
            Tail tail = tails.get(partitionOf(record));
            if (filter.test(record)) {
                tail.inWindow.add(new Match(record.offset(), record.timestamp()));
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
            tails.values().stream().filter(tail -> tail.matches.size() == count).forEach(Tail::close);
            skipUpTo(oldestFirst.element().matches.getFirst().timestampMs());
        }
    }

    /** Timestamps need not rise, so only the broker can tell if a partition's unread records have a newer one. */
    private void skipUpTo(long timestampMs) {
        List<TopicPartition> open = tails.keySet().stream()
                .filter(partition -> !tails.get(partition).unread.isEmpty())
                .toList();
        bounds.firstOffsetsAt(open, Math.max(0, timestampMs + 1)).forEach((partition, offset) -> {
            Tail tail = tails.get(partition);
            tail.unread = tail.unread.within(new Range(offset, Long.MAX_VALUE));
        });
    }

    private static TopicPartition partitionOf(ConsumerRecord<?, ?> record) {
        return new TopicPartition(record.topic(), record.partition());
    }
}
