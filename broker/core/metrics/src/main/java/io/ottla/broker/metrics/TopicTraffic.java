package io.ottla.broker.metrics;

import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.LongAdder;

/** Counts what clients write to topics and read from them. Copies to other brokers do not count. Thread-safe. */
public final class TopicTraffic {
    private final ConcurrentMap<String, Counts> topics = new ConcurrentHashMap<>();

    private static final class Counts {
        private final LongAdder writtenRecords = new LongAdder();
        private final LongAdder writtenBytes = new LongAdder();
        private final LongAdder readBytes = new LongAdder();
    }

    /** Numbers of records and bytes, of one topic or several. */
    public record Sums(long writtenRecords, long writtenBytes, long readBytes) {
        public static final Sums NONE = new Sums(0, 0, 0);

        public Sums plus(Sums other) {
            return new Sums(
                    writtenRecords + other.writtenRecords,
                    writtenBytes + other.writtenBytes,
                    readBytes + other.readBytes);
        }

        public Sums minus(Sums other) {
            return new Sums(
                    writtenRecords - other.writtenRecords,
                    writtenBytes - other.writtenBytes,
                    readBytes - other.readBytes);
        }

        /** Tells if one of the sums is smaller than in {@code other}. */
        public boolean isBelow(Sums other) {
            return writtenRecords < other.writtenRecords
                    || writtenBytes < other.writtenBytes
                    || readBytes < other.readBytes;
        }

        public long bytes() {
            return writtenBytes + readBytes;
        }
    }

    /** Counts a batch that was appended. */
    public void written(String topic, int records, int bytes) {
        Counts counts = of(topic);
        counts.writtenRecords.add(records);
        counts.writtenBytes.add(bytes);
    }

    /** Counts records that are sent to a client. */
    public void read(String topic, int bytes) {
        of(topic).readBytes.add(bytes);
    }

    /** Drops the counts of a deleted topic. They would otherwise stay until the next scrape, which may never come. */
    public void forget(String topic) {
        topics.remove(topic);
    }

    private Counts of(String topic) {
        Counts known = topics.get(topic);
        return known != null ? known : topics.computeIfAbsent(topic, unused -> new Counts());
    }

    /** Returns the sums of the {@code existing} topics, by name. Forgets all other topics. */
    public Map<String, Sums> sums(Collection<String> existing) {
        topics.keySet().retainAll(existing);
        Map<String, Sums> sums = new TreeMap<>();
        topics.forEach((name, counts) -> sums.put(
                name, new Sums(counts.writtenRecords.sum(), counts.writtenBytes.sum(), counts.readBytes.sum())));
        return sums;
    }
}
