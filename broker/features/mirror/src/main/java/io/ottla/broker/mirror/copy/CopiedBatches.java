package io.ottla.broker.mirror.copy;

import io.ottla.broker.data.partition.Fillers;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.mirror.report.StopReason;
import io.ottla.storage.log.append.StageResult;
import io.ottla.storage.log.read.AtLeast;
import io.ottla.storage.log.read.LogSlice;
import io.ottla.storage.producer.AppendOrigin;
import io.ottla.storage.producer.ProducerView;
import io.ottla.wire.batch.BatchCursor;
import io.ottla.wire.batch.LegacyBatch;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.TransactionMarker;
import io.ottla.wire.io.MalformedMessage;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks the batches of a source's partition, and stages them in the mirror's log. Owned by a {@link Copy}. */
final class CopiedBatches {
    static final String UNREADABLE_END = "the end of the mirror's log cannot be read yet";

    private static final Logger LOG = LoggerFactory.getLogger(CopiedBatches.class);

    /** Within this time, the keeper copies the source's settings twice. */
    private static final long SETTINGS_WAIT_MS = 60_000;

    /** After this time, a further gap waits for the settings again. */
    private static final long SETTINGS_TRUSTED_MS = 3_600_000;

    private final Partition partition;
    private final Lag lag;

    /** True until the log has its first record. */
    private boolean isFresh;

    /** The last time at which the log had no record that a tombstone could concern. */
    private long emptyMs = Long.MIN_VALUE / 2;

    /** The time at which a gap last began to wait for the source's settings. */
    private long lateGapMs = Long.MIN_VALUE / 2;

    private long missedOffsets;
    private long skippedOffsets;
    private long newestTimestampMs;

    /** The base offset of the last batch that was left for the next response to confirm; -1 if there is none. */
    private long doubtedOffset = -1;

    /** @param lastTimestampMs that of the log's last records, or -1 */
    CopiedBatches(Partition partition, Lag lag, long lastTimestampMs) {
        this.newestTimestampMs = lastTimestampMs;
        this.partition = partition;
        this.lag = lag;
        this.isFresh = partition.log().logEndOffset() == 0;
    }

    long missedOffsets() {
        return missedOffsets;
    }

    /** The offsets that were filled at the source's end. */
    long skippedOffsets() {
        return skippedOffsets;
    }

    long newestTimestampMs() {
        return newestTimestampMs;
    }

    /** Counts the gap that an earlier leader has closed, if the log still ends with its filler. */
    void recallGap(RecordBatch last, long sourceStart) {
        if (last.recordCount() == 0 && last.maxTimestamp() == RecordBatch.NO_TIMESTAMP) {
            skippedOffsets = Math.max(skippedOffsets, last.nextOffset() - Math.max(last.baseOffset(), sourceStart));
        }
    }

    boolean compacts() {
        return partition.settings().log().cleanup().compacts();
    }

    private long end() {
        return partition.log().stagedEndOffset();
    }

    /** Compares the mirror's last batch with {@code records}, which were fetched at its last offset. */
    Optional<Setback> compare(RecordBatch own, ByteBuffer records) {
        try {
            BatchCursor cursor = new BatchCursor(records);
            while (cursor.advance() && LegacyBatch.isIntact(cursor.batch())) {
                boolean isLegacy = cursor.batch().magic() != RecordBatch.MAGIC;
                RecordBatch theirs = LegacyBatch.upgraded(cursor.batch());
                if (theirs.lastOffset() >= own.lastOffset() || cursor.remaining() == 0) {
                    boolean isEqual = theirs.crc() == own.crc() && theirs.baseOffset() == own.baseOffset();
                    return isEqual || (compacts() && (isLegacy || mayBeCompacted(own, theirs)))
                            ? Optional.empty()
                            : compareRecords(theirs);
                }
            }
            return damaged(own.baseOffset(), "it is incomplete, or its CRC is wrong");
        } catch (MalformedMessage malformed) {
            return damaged(own.baseOffset(), malformed.getMessage());
        }
    }

    /** Compares the records of the mirror's last batch with those of a batch that has other bytes. */
    private Optional<Setback> compareRecords(RecordBatch theirs) {
        if (partition.log().hasStaged()) {
            return Setback.fault(UNREADABLE_END);
        }
        if (!(partition.log().read(end() - 1, 0, AtLeast.ONE_BATCH, end()) instanceof LogSlice slice)) {
            return Setback.diverged("the mirror ends at offset " + end() + ", within the source's " + theirs);
        }
        try {
            BatchCursor own = new BatchCursor(slice.toBuffer());
            if (!own.advance() || !own.batch().isCrcValid()) {
                return Setback.fault(UNREADABLE_END);
            }
            return theirs.nextOffset() >= end() && RebuiltBatches.agree(own.batch(), theirs, compacts())
                    ? Optional.empty()
                    : Setback.diverged("the mirror ends with " + own.batch() + ", but the source has " + theirs);
        } catch (UncheckedIOException unreadable) {
            return Setback.fault(UNREADABLE_END);
        } finally {
            slice.release();
        }
    }

    /** True if compaction, on either side, can explain the difference. It keeps the offsets and the producer of a batch. */
    private static boolean mayBeCompacted(RecordBatch own, RecordBatch theirs) {
        return theirs.baseOffset() > own.lastOffset()
                || (theirs.baseOffset() == own.baseOffset()
                        && theirs.lastOffset() == own.lastOffset()
                        && theirs.producerId() == own.producerId()
                        && theirs.producerEpoch() == own.producerEpoch()
                        && theirs.baseSequence() == own.baseSequence()
                        && (theirs.recordCount() != own.recordCount() || theirs.maxTimestamp() == own.maxTimestamp()));
    }

    /**
     * Stages the batches after the log's end. The first may begin before the offset that was asked for. A batch at an
     * unexpected offset is staged only when the next response has it at the same offset.
     */
    Optional<Setback> stage(ByteBuffer records, long sourceStart, long sourceEnd, long nowMs) {
        BatchCursor cursor = new BatchCursor(records);
        Optional<Setback> setback = Optional.empty();
        boolean hasPassedBatch = false;
        try {
            while (setback.isEmpty() && cursor.advance()) {
                RecordBatch batch = LegacyBatch.upgraded(cursor.batch());
                // The CRC leaves out the offset, so a wrong one shows only beside its neighbours.
                boolean hasSuccessor = cursor.remaining() >= Long.BYTES;
                long limit = hasSuccessor
                        ? Math.min(sourceEnd, records.getLong(records.limit() - cursor.remaining()))
                        : sourceEnd;
                if (!batch.isCrcValid() || batch.baseOffset() < 0 || batch.nextOffset() > limit) {
                    setback = damaged(batch.baseOffset(), "its CRC or its offset is wrong");
                } else if (batch.nextOffset() <= end()) {
                    hasPassedBatch = true;
                } else if (batch.baseOffset() == doubtedOffset
                        || isExpectedAt(batch.baseOffset(), sourceStart, hasSuccessor && !hasPassedBatch)) {
                    setback = stage(batch, sourceStart, nowMs);
                } else {
                    doubtedOffset = batch.baseOffset();
                    break;
                }
            }
        } catch (MalformedMessage malformed) {
            return damaged(end(), malformed.getMessage());
        }
        return setback;
    }

    /**
     * True if a batch continues the log, or overlaps records that it will be compared with.
     *
     * @param isGapProven true if the batch's neighbours show that the source has a gap there
     */
    private boolean isExpectedAt(long baseOffset, long sourceStart, boolean isGapProven) {
        long expected = Math.max(end(), sourceStart);
        return baseOffset == expected
                || (baseOffset > expected && isGapProven)
                || (baseOffset < end() && partition.log().logStartOffset() < end());
    }

    private static Optional<Setback> damaged(long offset, String defect) {
        return Setback.fault("the source's batch at offset " + offset + " is damaged: " + defect);
    }

    private Optional<Setback> stage(RecordBatch batch, long sourceStart, long nowMs) {
        if (batch.baseOffset() < end() && partition.log().logStartOffset() == end() && sourceStart >= end()) {
            // This log was begun anew at the source's start, which lies within the batch. Followers do the same.
            partition.log().truncateFullyAndStartAt(batch.baseOffset(), nowMs);
        }
        if (batch.baseOffset() < end()) {
            return compareRecords(batch).or(() -> stage(RebuiltBatches.from(end(), batch), sourceStart, nowMs));
        }
        if (isEmpty()) {
            emptyMs = nowMs;
        }
        Optional<Setback> setback = skipTo(Math.min(sourceStart, batch.baseOffset()), nowMs);
        if (setback.isEmpty() && batch.nextOffset() - end() > batch.recordCount()) {
            // A start takes a gap in a log without compaction for damage.
            setback = compacts() ? refusalOfGap(nowMs) : awaitSettings(nowMs).or(() -> fill(batch.baseOffset(), nowMs));
        }
        isFresh &= setback.isPresent();
        setback = setback.or(() -> append(batch.bytes(), batch.isControl(), nowMs));
        newestTimestampMs = setback.isEmpty() ? Math.max(newestTimestampMs, batch.maxTimestamp()) : newestTimestampMs;
        return setback;
    }

    private boolean isEmpty() {
        return isFresh || partition.log().logStartOffset() == end();
    }

    /**
     * Refuses to pass offsets that compaction has emptied, if they may have held the tombstone or the marker for a record
     * of the mirror. Those stay for {@code delete.retention.ms}. Half of it counts, which leaves room for clocks that differ.
     */
    Optional<Setback> refusalOfGap(long nowMs) {
        long patienceMs = partition.settings().log().compaction().deleteRetentionMs() / 2;
        boolean isRecent = isEmpty()
                || emptyMs == nowMs
                || Math.abs(nowMs - emptyMs) < patienceMs
                || Math.abs(nowMs - lag.completeMs()) < patienceMs
                || Math.abs(nowMs - partition.log().search().lastTimestamp()) < patienceMs;
        return isRecent
                ? Optional.empty()
                : Optional.of(new Setback.Stop(StopReason.STALE, "records after offset " + end() + " are gone"));
    }

    /**
     * Delays the passing of a gap that a compacted mirror would refuse. The source may have turned compaction on during an
     * outage, and its records arrive sooner than its settings.
     */
    private Optional<Setback> awaitSettings(long nowMs) {
        if (refusalOfGap(nowMs).isEmpty()) {
            return Optional.empty();
        }
        if (Math.abs(nowMs - lateGapMs) >= SETTINGS_TRUSTED_MS) {
            lateGapMs = nowMs;
        }
        return Math.abs(nowMs - lateGapMs) < SETTINGS_WAIT_MS
                ? Setback.fault("it waits for the source's settings, which may explain a gap after offset " + end())
                : Optional.empty();
    }

    /** Moves the log's end past compacted offsets at the source's end. */
    Optional<Setback> closeGap(long sourceEnd, long nowMs) {
        long before = end();
        Optional<Setback> setback = fill(sourceEnd, nowMs);
        if (end() > before) {
            skippedOffsets += end() - before;
            LOG.warn(
                    "{} skips the offsets {} to {}: the source sends no records for them",
                    partition,
                    before,
                    end() - 1);
        }
        return setback;
    }

    /** Moves the log's end past offsets that the source has deleted. The mirror's earlier records are deleted next. */
    Optional<Setback> skipTo(long offset, long nowMs) {
        long before = end();
        if (offset <= before) {
            return Optional.empty();
        }
        Optional<Setback> setback = Optional.empty();
        // Their markers may have been among those offsets, and would never come.
        for (ProducerView open : partition.log().producers().inTransaction()) {
            if (setback.isEmpty() && end() < offset) {
                setback = abort(open, nowMs);
            }
        }
        setback = setback.or(() -> fill(offset, nowMs));
        emptyMs = nowMs;
        if (!isFresh && end() > before) {
            missedOffsets += end() - before;
            LOG.warn(
                    "{} lacks the offsets {} to {}: the source deleted them before they were copied",
                    partition,
                    before,
                    end() - 1);
        }
        return setback;
    }

    private Optional<Setback> abort(ProducerView open, long nowMs) {
        var marker = new TransactionMarker(false, Math.max(0, open.coordinatorEpoch()));
        ByteBuffer bytes = marker.batch(open.producerId(), open.producerEpoch(), nowMs);
        RecordBatch.at(bytes, 0).stampBaseOffset(end());
        return append(bytes, true, nowMs);
    }

    /** Appends batches without records up to {@code offset}. Unlike a gap, they reach the followers. */
    private Optional<Setback> fill(long offset, long nowMs) {
        Optional<Setback> setback = Optional.empty();
        for (int count = 0; setback.isEmpty() && end() < offset; count++) {
            ByteBuffer filler = Fillers.first(end(), offset);
            setback = count < Fillers.AT_ONCE_MAX
                    ? append(filler, false, nowMs)
                    : Setback.fault("it is on its way to offset " + offset);
        }
        return setback;
    }

    private Optional<Setback> append(ByteBuffer batch, boolean isMarker, long nowMs) {
        if (!partition.admits(batch.remaining(), isMarker, nowMs)) {
            return Setback.fault("the mirror's log directory has too little room");
        }
        int epoch = partition.leadership().epoch();
        partition.leaderBytes().addAndGet(batch.remaining());
        if (partition.log().stage(batch, AppendOrigin.MIRROR, epoch, nowMs) instanceof StageResult.Rejected rejected) {
            return Setback.fault("the mirror's log refuses a batch: " + rejected.message());
        }
        // After a promotion, this is the only copy of records that the source has acknowledged.
        partition.awaitDisk(partition.log().stagedEndOffset());
        return Optional.empty();
    }
}
