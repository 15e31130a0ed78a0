package io.ottla.broker.monitoring.jmx;

import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.log.partition.PartitionLog;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;

/**
 * Copies of the sizes and offsets of one shard's logs, for other threads. A reader of an old copy makes the shard renew
 * all copies, a piece in each turn, and waits a moment for that.
 *
 * <p>Copies stay valid for a time that grows with their number, as the duration of a scrape does. So a scrape causes
 * few readings, however many partitions there are. A shard that hangs delays only the first reader.
 */
final class LogReadings {
    static final int LOGS_PER_TURN = 200;

    private static final long VALID_MIN_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long VALID_PER_LOG_NS = TimeUnit.MICROSECONDS.toNanos(500);

    private final Shard shard;
    private final LongSupplier clockNs;
    private final Duration patience;
    /** Owned by the shard. */
    private final Map<TopicPartition, Copy> copies = new HashMap<>();

    private final AtomicReference<Reading> latest = new AtomicReference<>();

    record Figures(long sizeBytes, long logStartOffset, long logEndOffset, int segments, long unstableRecords) {
        static Figures of(PartitionLog log) {
            return new Figures(
                    log.sizeBytes(),
                    log.logStartOffset(),
                    log.logEndOffset(),
                    log.segmentCount(),
                    log.highWatermark() - log.lastStableOffset());
        }
    }

    /** The figures of one log. */
    final class Copy {
        private final Partition partition;
        private volatile Figures figures;

        private Copy(Partition partition) {
            this.partition = partition;
            this.figures = Figures.of(partition.log());
        }

        /** Called on any thread but the shard's. */
        Figures read() {
            renew();
            return figures;
        }
    }

    /** @param patience how long readers wait for a reading, counted from its beginning */
    LogReadings(Shard shard, LongSupplier clockNs, Duration patience) {
        this.shard = shard;
        this.clockNs = clockNs;
        this.patience = patience;
    }

    /** Called on the shard. */
    Copy add(Partition partition) {
        Copy copy = new Copy(partition);
        copies.put(partition.name(), copy);
        return copy;
    }

    /** Called on the shard. */
    void remove(TopicPartition name) {
        copies.remove(name);
    }

    private void renew() {
        Reading last = latest.get();
        if (last == null || last.isOutdated()) {
            Reading next = new Reading();
            if (latest.compareAndSet(last, next)) {
                shard.sendEvenIfFull(turn -> next.read(new ArrayDeque<>(copies.keySet()), turn));
            }
        }
        latest.get().awaited.join();
    }

    private final class Reading {
        private final long begunNs = clockNs.getAsLong();
        private final CompletableFuture<Void> awaited =
                new CompletableFuture<Void>().completeOnTimeout(null, patience.toMillis(), TimeUnit.MILLISECONDS);
        /** Counted from {@link #begunNs}. A reading that has not ended stays the latest. */
        private volatile long validNs = Long.MAX_VALUE;

        boolean isOutdated() {
            return clockNs.getAsLong() - begunNs > validNs;
        }

        void read(Queue<TopicPartition> left, ShardTurn turn) {
            for (int i = 0; i < LOGS_PER_TURN && !left.isEmpty(); i++) {
                Copy copy = copies.get(left.remove());
                if (copy != null) {
                    copy.figures = Figures.of(copy.partition.log());
                }
            }
            if (left.isEmpty()) {
                end();
            } else {
                // A message that is sent now would join this burst, and delay its answers.
                turn.atEndOfBurst(ending -> shard.sendEvenIfFull(next -> read(left, next)));
            }
        }

        /** The copies are also valid for as long as readers have waited, so that a scrape gets past a slow shard. */
        private void end() {
            long tookNs = clockNs.getAsLong() - begunNs;
            validNs = tookNs + Math.min(tookNs, patience.toNanos()) + VALID_MIN_NS + VALID_PER_LOG_NS * copies.size();
            awaited.complete(null);
        }
    }
}
