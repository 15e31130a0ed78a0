package io.ottla.storage.log.state;

import io.ottla.storage.Invariant;
import io.ottla.storage.log.LogCheckpoint;

/**
 * The offsets of one log. Belongs to the log's thread.
 *
 * <pre>
 *   logStartOffset      localStartOffset      highWatermark      logEndOffset
 *   └── in the bucket only ──┴───── committed ─────┴── uncommitted ──┘
 *
 *   logStartOffset &lt;= highWatermark &lt;= logEndOffset
 *                     recoveryPoint &lt;= logEndOffset
 * </pre>
 *
 * <p>Each change checks this order first. A change that would break the order throws a {@link
 * io.ottla.storage.BrokenInvariantException}, and leaves all offsets as they were. Only {@link #truncateTo} and {@link
 * #restart} lower the log's start, the log's end or the recovery point.
 */
public final class LogOffsets {
    public static final long TIERED_OFFSET_UNKNOWN = -1;
    public static final long NOTHING_HELD = Long.MAX_VALUE;

    private final Segments segments;

    private long logStartOffset;
    private long highWatermark;
    private long logEndOffset;
    private long recoveryPoint;
    private long truncations;

    /** The records before this offset were given to the bin, or were not wanted by it. */
    private long settledStartOffset;

    private long tieredOffset = TIERED_OFFSET_UNKNOWN;
    private long heldOffset = NOTHING_HELD;

    /** The high watermark at the last round of retention. */
    private long lastSeenHighWatermark = -1;

    /** The high watermark begins at the local start, since only the partition's leader knows which records are committed. */
    LogOffsets(Segments segments, LogCheckpoint checkpoint, long logEndOffset) {
        this.segments = segments;
        checkActiveSegmentBeginsBy(logEndOffset);
        long startOffset = checkpoint.logStartOffset();
        settledStartOffset = startOffset;
        set(
                startOffset,
                Math.max(startOffset, segments.first().baseOffset()),
                logEndOffset,
                checkpoint.recoveryPoint());
    }

    public long settledStartOffset() {
        return settledStartOffset;
    }

    public void settleStart(long offset) {
        settledStartOffset = Math.max(settledStartOffset, offset);
    }

    /** The first offset that may be read, from the disk or from the bucket. */
    public long logStartOffset() {
        return logStartOffset;
    }

    /** The first offset on disk. A log that has failed within a truncation may have no segment. */
    public long localStartOffset() {
        return segments.count() == 0
                ? logStartOffset
                : Math.max(logStartOffset, segments.first().baseOffset());
    }

    /** True if the log's first records are in the bucket only. */
    public boolean hasRemotePart() {
        return logStartOffset < localStartOffset();
    }

    /** The first offset of the log that lies in a segment with stored bytes, or in the last segment. */
    public long firstStoredOffset() {
        int index = Math.max(0, segments.floor(logStartOffset));
        while (index < segments.count() - 1 && !segments.get(index).hasStoredBytes()) {
            index++;
        }
        return Math.max(logStartOffset, segments.get(index).baseOffset());
    }

    /** The records below this offset are committed. */
    public long highWatermark() {
        return highWatermark;
    }

    /** The offset after the last written batch. Staged batches do not count. */
    public long logEndOffset() {
        return logEndOffset;
    }

    /** All offsets of the segment at {@code index} are lower than the result. */
    public long endOfSegment(int index) {
        return index + 1 < segments.count() ? segments.get(index + 1).baseOffset() : logEndOffset;
    }

    /** The records below this offset are flushed to disk. The recovery point may lie below the log's start. */
    public long recoveryPoint() {
        return recoveryPoint;
    }

    /** The number of times that records were removed from the log's end. Work that began before the last time is outdated. */
    public long truncations() {
        return truncations;
    }

    // Moving forward.

    /** Moves the log's start forward, and the high watermark with it if the start passes the high watermark. */
    public void advanceStartTo(long offset) {
        Invariant.check(offset > logStartOffset, "the log's start moves forward", offset, logStartOffset);
        set(offset, Math.max(highWatermark, offset), logEndOffset, recoveryPoint);
    }

    /** Moves the log's end past batches that are now in the file, or over a gap. */
    public void advanceEndTo(long offset) {
        Invariant.check(offset > logEndOffset, "the log's end moves forward", offset, logEndOffset);
        checkActiveSegmentBeginsBy(offset);
        set(logStartOffset, highWatermark, offset, recoveryPoint);
    }

    /** Notes that the records below {@code offset} are on disk. */
    public void noteFlushed(long offset) {
        set(logStartOffset, highWatermark, logEndOffset, Math.max(recoveryPoint, offset));
    }

    /** Sets the high watermark, limited to the log's local start and end. Returns the new value. */
    public long updateHighWatermark(long offset) {
        set(logStartOffset, Math.clamp(offset, localStartOffset(), logEndOffset), logEndOffset, recoveryPoint);
        return highWatermark;
    }

    // Moving back.

    /** Notes that the records from {@code offset} on were removed from the segments. */
    public void truncateTo(long offset) {
        Invariant.check(offset < logEndOffset, "a truncation lowers the log's end", offset, logEndOffset);
        checkActiveSegmentBeginsBy(offset);
        set(Math.min(logStartOffset, offset), Math.min(highWatermark, offset), offset, Math.min(recoveryPoint, offset));
        countTruncation();
    }

    /**
     * Notes that an empty segment at {@code endOffset} has replaced all segments.
     *
     * @param startOffset equal to {@code endOffset}, unless the bucket has the records between the two
     */
    public void restart(long startOffset, long endOffset) {
        checkActiveSegmentBeginsBy(endOffset);
        set(startOffset, endOffset, endOffset, endOffset);
        countTruncation();
    }

    private void countTruncation() {
        truncations++;
        tieredOffset = TIERED_OFFSET_UNKNOWN;
    }

    // The limits of retention.

    /** The records on disk below this offset are in the bucket too. Unknown after a start or a truncation. */
    public long tieredOffset() {
        return tieredOffset;
    }

    public void setTieredOffset(long offset) {
        tieredOffset = offset;
    }

    /** Retention and compaction leave the records from this offset on alone. */
    public long heldOffset() {
        return heldOffset;
    }

    public void holdFrom(long offset) {
        heldOffset = offset;
    }

    /** Notes a round of retention. Returns true if the high watermark has stood still since the last round. */
    public boolean noteRetentionRound() {
        long before = lastSeenHighWatermark;
        lastSeenHighWatermark = highWatermark;
        return before == highWatermark;
    }

    // The invariants.

    private void set(long start, long committed, long end, long flushed) {
        Invariant.check(start <= end, "the log's start is never above its end", start, end);
        Invariant.check(start <= committed, "the high watermark is never below the log's start", committed, start);
        Invariant.check(committed <= end, "the high watermark is never above the log's end", committed, end);
        Invariant.check(flushed <= end, "the recovery point is never above the log's end", flushed, end);
        logStartOffset = start;
        highWatermark = committed;
        logEndOffset = end;
        recoveryPoint = flushed;
    }

    /**
     * Checked only when the end moves. In between, a follower may have created a segment after a gap, above the log's
     * end, and not yet written the segment's first batch.
     */
    private void checkActiveSegmentBeginsBy(long endOffset) {
        long baseOffset = segments.active().baseOffset();
        Invariant.check(
                baseOffset <= endOffset, "the last segment begins at the log's end or before", baseOffset, endOffset);
    }
}
