package io.ottla.storage.retention;

import java.io.IOException;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * Decides how many of a log's oldest segments to delete: those before the log's start, those that make the log too
 * large, and those that are too old. Only segments below the high watermark are deleted.
 *
 * @param retentionMs the maximum age of a segment's newest record; negative for no limit
 * @param retentionBytes the maximum size of the log; negative for no limit
 */
public record Retention(long retentionMs, long retentionBytes) {
    /** Deletes only what lies before the log's start. */
    public static final Retention FOREVER = new Retention(-1, -1);

    /** The retention that keeps whatever this one or the other keeps. */
    public Retention orLonger(Retention other) {
        return new Retention(longer(retentionMs, other.retentionMs), longer(retentionBytes, other.retentionBytes));
    }

    private static long longer(long one, long other) {
        return one < 0 || other < 0 ? -1 : Math.max(one, other);
    }

    /** A segment of the log. */
    public interface Segment {
        long baseOffset();

        int sizeBytes();

        /**
         * The time of the newest record. Called only when age decides, because the time may have to be read from disk.
         */
        long newestMs() throws IOException;
    }

    /** The offsets that limit retention. */
    public record Bounds(long logStartOffset, long highWatermark, long logEndOffset) {}

    /**
     * The number of {@code segments} to delete, from the oldest on. If all segments are deleted, the log starts a new
     * segment. An empty last segment always stays.
     *
     * @param sizeBytes of all segments together
     * @param arrivals keep records with old timestamps from expiring by age
     * @param countMax limits the result, and the work
     */
    public int count(
            List<? extends Segment> segments,
            long sizeBytes,
            Bounds bounds,
            Arrivals arrivals,
            int countMax,
            long nowMs)
            throws IOException {
        IntPredicate mayGo = index -> index < countMax && isDeletable(segments, index, bounds);
        long excess = sizeBytes - retentionBytes;
        int count = 0;
        while (mayGo.test(count)
                && count + 1 < segments.size()
                && segments.get(count + 1).baseOffset() <= bounds.logStartOffset()) {
            excess -= segments.get(count).sizeBytes();
            count++;
        }
        while (retentionBytes >= 0
                && mayGo.test(count)
                && excess >= segments.get(count).sizeBytes()) {
            excess -= segments.get(count).sizeBytes();
            count++;
        }
        while (retentionMs >= 0
                && mayGo.test(count)
                && nowMs - segments.get(count).newestMs() > retentionMs
                && endOf(segments, count, bounds) <= arrivals.firstOffsetSince(nowMs - retentionMs)) {
            count++;
        }
        return count;
    }

    private static long endOf(List<? extends Segment> segments, int index, Bounds bounds) {
        return index + 1 < segments.size() ? segments.get(index + 1).baseOffset() : bounds.logEndOffset();
    }

    private static boolean isDeletable(List<? extends Segment> segments, int index, Bounds bounds) {
        if (index + 1 < segments.size()) {
            return segments.get(index + 1).baseOffset() <= bounds.highWatermark();
        }
        return index < segments.size()
                && bounds.logEndOffset() <= bounds.highWatermark()
                && segments.get(index).sizeBytes() > 0;
    }
}
