package io.ottla.storage.compaction;

/**
 * The topic settings for compaction.
 *
 * @param minCleanableRatio {@code min.cleanable.dirty.ratio}: compaction starts when more than this share of the log
 *     has not been compacted yet
 * @param minLagMs {@code min.compaction.lag.ms}: younger records are not compacted
 * @param maxLagMs {@code max.compaction.lag.ms}: older records are compacted whatever the ratio is
 * @param deleteRetentionMs {@code delete.retention.ms}: how long a tombstone stays after its first compaction
 */
public record CompactionConfig(double minCleanableRatio, long minLagMs, long maxLagMs, long deleteRetentionMs) {
    private static final long SHORTEST_HOLD_MS = 30_000;

    /** How long a leader keeps the tombstones and markers that a follower lacks, after a fetch that was out of sync. */
    public long holdMs() {
        return Math.max(deleteRetentionMs, SHORTEST_HOLD_MS);
    }
}
