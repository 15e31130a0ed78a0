package io.ottla.storage.compaction;

import io.ottla.storage.segment.DatedSegment;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;

/**
 * The part of a log that can be compacted.
 *
 * @param firstDirtyOffset the log is compacted up to here
 * @param firstUncleanableOffset the start of the first segment that cannot be compacted yet
 * @param cleanBytes size of the segments before the dirty part
 * @param dirtyBytes size of the dirty part
 * @param delayMs how long the oldest dirty record has exceeded {@code max.compaction.lag.ms}; 0 if it has not
 */
public record DirtyRange(
        long firstDirtyOffset, long firstUncleanableOffset, long cleanBytes, long dirtyBytes, long delayMs) {

    /**
     * The offsets of the log.
     *
     * @param limitOffset records below this offset are replicated and on disk, and their transactions have ended
     * @param cleanedOffset where the last compaction has ended; empty when there was none
     * @param sizeBytes the size of all segments
     */
    public record Bounds(
            long logStartOffset, long limitOffset, long logEndOffset, OptionalLong cleanedOffset, long sizeBytes) {}

    /**
     * Looks only at the segments that were written since the last compaction.
     *
     * @param segments all segments of the log; the last one is active
     */
    public static DirtyRange of(
            List<? extends DatedSegment> segments, Bounds bounds, CompactionConfig config, long nowMs)
            throws IOException {
        long firstDirty = firstDirty(bounds);
        int active = segments.size() - 1;
        long limit = Math.min(bounds.limitOffset(), segments.get(active).baseOffset());
        int dirtyIndex = floor(segments, firstDirty);
        long horizonMs = nowMs - config.minLagMs();
        for (int i = dirtyIndex; config.minLagMs() > 0 && i < active; i++) {
            if (segments.get(i).maxTimestamp() > horizonMs) {
                limit = Math.min(limit, segments.get(i).baseOffset());
                break;
            }
        }
        int uncleanable = Math.min(active, floor(segments, Math.max(firstDirty, limit)));
        long cleanBytes = bounds.sizeBytes();
        long dirtyBytes = 0;
        for (int i = dirtyIndex; i < segments.size(); i++) {
            DatedSegment segment = segments.get(i);
            cleanBytes -= segment.baseOffset() >= firstDirty ? segment.sizeBytes() : 0;
            dirtyBytes += i < uncleanable ? segment.sizeBytes() : 0;
        }
        return new DirtyRange(
                firstDirty,
                segments.get(uncleanable).baseOffset(),
                cleanBytes,
                dirtyBytes,
                delayMs(segments.subList(Math.min(dirtyIndex, active), active), config, nowMs));
    }

    /**
     * The start of the dirty part. This is the offset at which the last compaction has ended. The whole log is dirty if
     * there was no compaction, or if truncation or retention has removed that offset.
     */
    private static long firstDirty(Bounds bounds) {
        long cleaned = bounds.cleanedOffset().orElse(bounds.logStartOffset());
        boolean possible = cleaned >= bounds.logStartOffset() && cleaned <= bounds.logEndOffset();
        return possible ? cleaned : bounds.logStartOffset();
    }

    private static int floor(List<? extends DatedSegment> segments, long offset) {
        int index = segments.size() - 1;
        while (index > 0 && segments.get(index).baseOffset() > offset) {
            index--;
        }
        return index;
    }

    private static long delayMs(List<? extends DatedSegment> dirty, CompactionConfig config, long nowMs)
            throws IOException {
        long latestMs = nowMs - config.maxLagMs();
        long delayMs = 0;
        // By default, the maximum lag is endless. Then latestMs is negative, and no record is late.
        for (int i = 0; latestMs > 0 && i < dirty.size(); i++) {
            long firstMs = dirty.get(i).firstTimestamp();
            if (firstMs > 0) {
                delayMs = Math.max(delayMs, latestMs - firstMs);
            }
        }
        return delayMs;
    }

    /** The share of {@code dirtyBytes} in the sum of clean and dirty bytes, from 0 to 1. */
    public double ratio() {
        long total = cleanBytes + dirtyBytes;
        return total == 0 ? 0 : (double) dirtyBytes / total;
    }

    /** The dirty part is read twice, first for its keys. */
    public long bytesToRead() {
        return cleanBytes + 2 * dirtyBytes;
    }

    /** The most that a new segment may take. */
    public long roomBytes(int segmentBytes) {
        return Math.min(segmentBytes, cleanBytes + dirtyBytes);
    }

    /** True if the log should be compacted now. */
    public boolean isDue(double minCleanableRatio) {
        return dirtyBytes > 0 && (delayMs > 0 || ratio() > minCleanableRatio);
    }
}
