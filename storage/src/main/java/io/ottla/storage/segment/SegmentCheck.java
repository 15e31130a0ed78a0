package io.ottla.storage.segment;

import io.ottla.storage.epoch.LeaderEpochCache;
import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Checks batches on disk: their CRCs, and their offsets, lengths and leader epochs, which the CRC does not cover. An
 * instance serves one check, on any thread.
 */
public final class SegmentCheck {
    private static final int BLOCK_BYTES = 128 * 1024;

    /** One buffer for each thread that checks. The kernel fills direct memory without an extra copy. */
    private static final ThreadLocal<ByteBuffer> BLOCK =
            ThreadLocal.withInitial(() -> ByteBuffer.allocateDirect(BLOCK_BYTES));

    /** Makes the check read every batch whole, flushed or not. */
    private static final long NOTHING_FLUSHED = Long.MIN_VALUE;

    private final LogSegment segment;
    private final Expected expected;
    private final BatchScan scan = new BatchScan(BLOCK.get());

    /**
     * The log's knowledge of a segment.
     *
     * @param endOffset all offsets of the segment are lower
     * @param stopOffset the check ends before this offset, where the segment ends or known damage begins
     * @param epochs the epochs of the batches. A batch before the first of them may have any epoch from 0 on
     */
    public record Expected(long endOffset, long stopOffset, LeaderEpochCache epochs) {}

    /**
     * The result of a check.
     *
     * @param endPosition all batches before this position are good
     * @param nextOffset the offset at which another check can go on
     * @param offsetAtMark the offset after the last good batch that begins before the mark
     * @param damage the damage at {@code endPosition}
     */
    public record Result(int endPosition, long nextOffset, long offsetAtMark, Optional<Damage> damage) {}

    public SegmentCheck(LogSegment segment, Expected expected) {
        this.segment = segment;
        this.expected = expected;
    }

    /**
     * Checks the batches from {@code first} on, until one begins at the position {@code end} or later.
     *
     * @param fromOffset the offset by which {@code first} was found
     * @param mark a position before {@code end}, whose offset the result has
     */
    public Result run(long fromOffset, BatchPlace first, long mark, long end) throws IOException {
        scan.start(
                segment.file(),
                segment.sizeBytes(),
                new BatchScan.Bounds(segment.baseOffset(), NOTHING_FLUSHED, NOTHING_FLUSHED, expected.endOffset()));
        scan.skipTo(first.position(), first.lastOffset());
        long nextOffset = Math.min(fromOffset, first.baseOffset());
        long offsetAtMark = nextOffset;
        int previousEpoch = RecordBatch.NO_LEADER_EPOCH;
        while (scan.advance() && scan.nextOffset() <= expected.stopOffset()) {
            if (scan.position() >= end) {
                return new Result(scan.position(), nextOffset, offsetAtMark, Optional.empty());
            }
            int epoch = scan.batch().partitionLeaderEpoch();
            if (epoch != previousEpoch && hasWrongEpoch()) {
                return damaged(
                        nextOffset, offsetAtMark, "its leader epoch is " + epoch + ", which does not fit the log");
            }
            previousEpoch = epoch;
            nextOffset = scan.nextOffset();
            offsetAtMark = scan.position() < mark ? nextOffset : offsetAtMark;
        }
        return scan.damage() == null
                ? new Result(scan.position(), expected.stopOffset(), nextOffset, Optional.empty())
                : damaged(nextOffset, offsetAtMark, scan.damage());
    }

    /**
     * True if the current batch has another epoch than expected, and no neighbour shares it. A whole run of such
     * batches is no damage: a log that comes from another cluster has epochs that begin again.
     */
    private boolean hasWrongEpoch() throws IOException {
        RecordBatch batch = scan.batch();
        int epoch = batch.partitionLeaderEpoch();
        int possible = expected.epochs().latestEpoch().isPresent() ? Math.max(epoch, 0) : epoch;
        if (epoch == RecordBatch.NO_LEADER_EPOCH
                || epoch == expected.epochs().epochForOffset(batch.lastOffset()).orElse(possible)) {
            return false;
        }
        BatchScan near = segment.file().pool().scan();
        boolean found = segment.batches().start(near, batch.baseOffset() - 1, segment.sizeBytes());
        for (; found && near.position() <= scan.endPosition(); found = near.advance()) {
            boolean isNeighbour = near.endPosition() == scan.position() || near.position() == scan.endPosition();
            if (isNeighbour && near.batch().partitionLeaderEpoch() == epoch) {
                return false;
            }
        }
        return true;
    }

    /** The result for damage at the scan's position. The damage reaches up to the next good batch. */
    private Result damaged(long fromOffset, long offsetAtMark, String found) throws IOException {
        long good = new NextGoodBatch(segment.file(), segment.sizeBytes(), fromOffset + 1, expected.endOffset() - 1)
                .after(scan.position());
        long toOffset = good < 0 ? expected.endOffset() : scan.readHeader(good).baseOffset();
        Damage damage = new Damage(
                fromOffset, toOffset, segment.file().describeDamage(scan.position(), found), scan.isReadError());
        return new Result(scan.position(), fromOffset, offsetAtMark, Optional.of(damage));
    }
}
