package io.ottla.broker.data.cleaner;

import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.metrics.Counter;
import io.ottla.storage.compaction.CompactionCount;
import io.ottla.storage.compaction.DirtyRange;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The figures about compaction on one shard, for the metrics. The shard writes them, and any thread may read them. */
final class CleanerFigures {
    private static final double PERCENT = 100;

    private volatile LastCompaction lastCompaction = new LastCompaction(0, 0, 0, 0);
    private volatile Optional<Counter> compactions = Optional.empty();
    private volatile LastSearch lastSearch = new LastSearch(0, 0, 0, Map.of());

    /**
     * The last finished compaction.
     *
     * @param mapPercent the used share of the memory for keys
     */
    record LastCompaction(long bytesRead, long bytesWritten, long mapPercent, long tookMs) {}

    /**
     * The result of the last search for dirty logs.
     *
     * @param atMs the time of that search
     * @param dirtyPercent the dirty share of the dirtiest log
     * @param delayMs how late the most overdue compaction is
     * @param uncleanable the logs that are no longer compacted, by data folder
     */
    record LastSearch(long atMs, long dirtyPercent, long delayMs, Map<Path, Uncleanable> uncleanable) {}

    /** Logs that are no longer compacted because they are damaged. */
    record Uncleanable(long partitions, long bytes) {
        static final Uncleanable NONE = new Uncleanable(0, 0);

        private Uncleanable plus(long moreBytes) {
            return new Uncleanable(partitions + 1, bytes + moreBytes);
        }
    }

    /** Collects the figures of one search. */
    static final class Search {
        private double dirty;
        private long delayMs;
        private final Map<Path, Uncleanable> uncleanable = new HashMap<>();

        void add(Partition partition) {
            if (partition.log().compactor().isUncleanable()) {
                Path dir = partition.log().folder().getParent();
                Uncleanable before = uncleanable.getOrDefault(dir, Uncleanable.NONE);
                uncleanable.put(dir, before.plus(partition.log().sizeBytes()));
            }
        }

        void add(DirtyRange range) {
            dirty = Math.max(dirty, range.ratio());
            delayMs = Math.max(delayMs, range.delayMs());
        }
    }

    void searched(Search found, long nowMs) {
        lastSearch =
                new LastSearch(nowMs, Math.round(found.dirty * PERCENT), found.delayMs, Map.copyOf(found.uncleanable));
    }

    void countIn(Counter counter) {
        compactions = Optional.of(counter);
    }

    void compacted(CompactionCount count, long tookMs) {
        compactions.ifPresent(Counter::increment);
        lastCompaction = new LastCompaction(
                count.bytesRead(), count.bytesWritten(), Math.round(count.mapUtilization() * PERCENT), tookMs);
    }

    LastCompaction lastCompaction() {
        return lastCompaction;
    }

    LastSearch lastSearch() {
        return lastSearch;
    }
}
