package io.ottla.storage.log.append;

import io.ottla.storage.disk.ShortageException;
import io.ottla.storage.log.environment.AppendMemory;
import io.ottla.storage.log.flush.LogFlusher;
import io.ottla.storage.log.state.LogGuard;
import io.ottla.storage.log.state.LogOffsets;
import io.ottla.storage.log.state.LogState;
import io.ottla.storage.log.state.Mark;
import io.ottla.storage.log.state.ProducerAppends;
import io.ottla.storage.producer.AppendOrigin;
import io.ottla.storage.producer.AppendVerdict;
import io.ottla.storage.producer.CompletedTransaction;
import io.ottla.storage.producer.ProducerAppend;
import io.ottla.storage.segment.LogSegment;
import io.ottla.storage.segment.SegmentEnd;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.TimestampType;
import io.ottla.wire.io.MalformedMessage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Appends batches to a log, and starts new segments. Staged batches are in memory until {@link #write} writes them all
 * together. Used by one {@code PartitionLog}.
 *
 * <p>Staging a batch changes the producer state, so that the next batch is checked against the new state. If the disk
 * turns out to be full, {@code LogGuard} rebuilds the state from the log.
 *
 * <p>A transaction's marker is written at once, together with all batches staged before it. So is a new segment.
 * On a slow disk, both wait their turn in the {@link LogWriter}.
 */
public final class LogAppender implements LogGuard.Staging {
    /** While the budget has no room for another segment, the active one grows to this size at least. */
    private static final int CROWDED_SEGMENT_BYTES = 1 << 30;

    private final LogState log;
    private final LogOffsets offsets;
    private final LogWriter writer;
    private long stagedEndOffset;
    private long stagedFirstTimestamp;
    private long lastStagedMs;

    /** False until the end of the segment that the start has found is known to take appends. */
    private boolean isEndReadable;

    /** Null while the log is sound. */
    private ProducerDoubts doubts;

    public LogAppender(LogState log, LogFlusher flusher) {
        this.log = log;
        this.offsets = log.offsets();
        this.writer = new LogWriter(log, flusher);
        this.stagedEndOffset = offsets.logEndOffset();
        this.isEndReadable = log.segments().active().sizeBytes() == 0;
    }

    public long stagedEndOffset() {
        return stagedEndOffset;
    }

    public boolean isEmpty() {
        return writer.staged().isEmpty();
    }

    public StageResult stage(ByteBuffer bytes, AppendRequest request) throws IOException {
        lastStagedMs = request.nowMs();
        RecordBatch batch = memory().incoming().wrap(bytes, bytes.position());
        StageResult.Rejected unfit = checkFrame(batch, bytes.remaining());
        if (unfit != null) {
            return unfit;
        }
        // A replicated batch may be larger than segment.bytes. It then gets a segment of its own.
        if (request.givesOffsets()
                && batch.sizeInBytes() > log.config().segments().bytes()) {
            return new StageResult.Rejected(
                    ErrorCode.RECORD_LIST_TOO_LARGE,
                    "the batch has " + batch.sizeInBytes() + " bytes, but segments of "
                            + log.folder().partition() + " are limited to "
                            + log.config().segments().bytes());
        }
        long firstOffset = request.givesOffsets() ? stagedEndOffset : batch.baseOffset();
        if (firstOffset < stagedEndOffset) {
            return new StageResult.Rejected(
                    ErrorCode.INVALID_RECORD,
                    "a replicated batch starts at offset " + firstOffset + ", before the end of the log of "
                            + log.folder().partition() + " at " + stagedEndOffset);
        }
        StageResult decided = batch.hasProducerId() ? decideOnProducer(batch, firstOffset, request) : null;
        if (decided != null) {
            return decided;
        }
        return accept(bytes, batch, firstOffset, request);
    }

    /** A last check against errors of this broker. Batches of clients were checked more strictly before. */
    private StageResult.Rejected checkFrame(RecordBatch batch, int size) {
        if (size < RecordBatch.HEADER_SIZE
                || batch.sizeInBytes() != size
                || batch.magic() != RecordBatch.MAGIC
                || batch.lastOffsetDelta() < 0) {
            return new StageResult.Rejected(
                    ErrorCode.CORRUPT_MESSAGE,
                    "the data for " + log.folder().partition() + " is not a single valid batch");
        }
        return null;
    }

    /** Checks a batch against the state of its producer. Returns null when the batch may be appended. */
    private StageResult decideOnProducer(RecordBatch batch, long firstOffset, AppendRequest request)
            throws IOException {
        AppendVerdict verdict;
        if (batch.isControl()) {
            Optional<ProducerAppend.Marker> marker;
            try {
                marker = ProducerAppends.marker(batch, firstOffset);
            } catch (MalformedMessage malformed) {
                return new StageResult.Rejected(ErrorCode.CORRUPT_MESSAGE, malformed.getMessage());
            }
            if (marker.isEmpty()) {
                return null;
            }
            verdict = log.producers().decide(marker.get(), request.origin(), request.transactionVersion());
        } else {
            verdict = decide(ProducerAppends.records(batch, firstOffset), request);
            if (isDoubtful(verdict, batch.producerId(), request)) {
                return new StageResult.Rejected(
                        ErrorCode.KAFKA_STORAGE_ERROR,
                        "The log of this replica is damaged, and may hide the producer's last batch. Try again");
            }
        }
        if (verdict instanceof AppendVerdict.Accepted) {
            return null;
        }
        if (verdict instanceof AppendVerdict.Duplicate earlier) {
            return new StageResult.Duplicate(
                    earlier.firstOffset(), earlier.lastOffset(), earlier.timestampMs(), offsets.logStartOffset());
        }
        AppendVerdict.Rejected rejected = (AppendVerdict.Rejected) verdict;
        return new StageResult.Rejected(rejected.error(), rejected.reason());
    }

    private boolean isDoubtful(AppendVerdict verdict, long producerId, AppendRequest request) {
        if (!log.health().mayLackRecords() || !log.health().isRepairable()) {
            doubts = null;
            return false;
        }
        if (doubts == null) {
            doubts = new ProducerDoubts(log.health(), log.producers());
        }
        return request.origin() == AppendOrigin.CLIENT && doubts.concern(verdict, producerId, request.nowMs());
    }

    private AppendVerdict decide(ProducerAppend.Records records, AppendRequest request) throws IOException {
        AppendVerdict verdict = log.producers().decide(records, request.origin(), request.ticket());
        if (verdict instanceof AppendVerdict.Rejected && request.origin() == AppendOrigin.CLIENT) {
            OptionalLong endOffset =
                    log.producers().forgottenBefore(records, log.health().hasHiddenBatches());
            if (endOffset.isPresent()) {
                return DuplicateSearch.find(records, endOffset.getAsLong(), log.segments(), log.health())
                        .orElse(verdict);
            }
        }
        return verdict;
    }

    private StageResult accept(ByteBuffer bytes, RecordBatch batch, long firstOffset, AppendRequest request)
            throws IOException {
        boolean stampTime = log.config().logAppendTime() && request.givesTimestamps();
        long maxTimestamp = stampTime ? request.nowMs() : batch.maxTimestamp();
        long lastOffset = firstOffset + batch.lastOffsetDelta();
        if (request.isArrival() && log.environment().notesArrivals()) {
            LogArrivals.note(
                    log.markFiles(),
                    log.config(),
                    log.producers().settings(),
                    firstOffset,
                    maxTimestamp,
                    request.nowMs());
        }
        if (mustRoll(batch.sizeInBytes(), lastOffset, maxTimestamp, request.nowMs())) {
            rollBefore(firstOffset, request.nowMs());
        }
        batch.stampBaseOffset(firstOffset);
        if (request.givesEpoch()) {
            batch.stampLeaderEpoch(request.leaderEpoch());
        }
        if (stampTime) {
            batch.stampMaxTimestamp(TimestampType.LOG_APPEND_TIME, request.nowMs());
        }
        noteEpoch(batch.partitionLeaderEpoch(), firstOffset);
        if (isEmpty()) {
            stagedFirstTimestamp = maxTimestamp;
        }
        stagedEndOffset = lastOffset + 1;
        writer.add(bytes, stagedEndOffset);
        if (batch.hasProducerId() && batch.isControl()) {
            endTransaction(batch, firstOffset);
        } else if (batch.hasProducerId()) {
            log.producers().append(ProducerAppends.records(batch, firstOffset));
        } else {
            log.producers().advanceTo(stagedEndOffset);
        }
        if (request.origin().isCopy()) {
            log.producers().thinOutCopy(orArrival(maxTimestamp, lastOffset), request.nowMs());
        }
        return new StageResult.Appended(
                firstOffset,
                lastOffset,
                stampTime ? request.nowMs() : StageResult.NO_TIMESTAMP,
                offsets.logStartOffset());
    }

    /** A roll after a gap cannot wait, since readers would find a segment that begins after the log's end. */
    private void rollBefore(long firstOffset, long nowMs) throws IOException {
        if ((writer.defers() || writer.hasManyProducers()) && firstOffset == stagedEndOffset) {
            writer.rollLater(firstOffset, nowMs);
        } else {
            writer.write();
            writer.roll(firstOffset, nowMs);
        }
    }

    private void noteEpoch(int leaderEpoch, long firstOffset) {
        if (leaderEpoch >= 0) {
            log.epochs().assign(leaderEpoch, firstOffset);
        }
    }

    private void endTransaction(RecordBatch marker, long offset) throws IOException {
        Optional<CompletedTransaction> completed =
                ProducerAppends.marker(marker, offset).flatMap(log.producers()::append);
        log.producers().advanceTo(stagedEndOffset);
        if (completed.isPresent() && completed.get().aborted()) {
            writer.staged().addAborted(ProducerAppends.aborted(completed.get()));
        }
        if (!writer.defers()) {
            write();
        }
    }

    private boolean mustRoll(int size, long lastOffset, long maxTimestamp, long nowMs) throws IOException {
        LogSegment active = writer.lastSegment();
        long bytes = active.sizeBytes() + writer.staged().bytes();
        if (!active.canHold(lastOffset)) {
            return true;
        }
        if (bytes == 0) {
            return false;
        }
        // Followers cannot refuse records, so a lack of heap puts off the roll instead.
        return isRollDue(bytes + size, lastOffset, maxTimestamp, nowMs)
                && (bytes + size > CROWDED_SEGMENT_BYTES || log.segments().mayGrow());
    }

    /** @param bytes the size of the active segment with the next batch */
    private boolean isRollDue(long bytes, long lastOffset, long maxTimestamp, long nowMs) throws IOException {
        LogSegment active = writer.lastSegment();
        isEndReadable = isEndReadable || !SegmentEnd.isInBadSector(active);
        if (!isEndReadable || bytes > log.config().segments().bytes()) {
            return true;
        }
        // The segment's age is measured by the times of its batches, or by the clock if they have no timestamps.
        long firstTimestamp = active.sizeBytes() == 0 ? stagedFirstTimestamp : active.firstTimestamp();
        long waitedMs = firstTimestamp >= 0
                ? orArrival(maxTimestamp, lastOffset) - orArrival(firstTimestamp, active.baseOffset())
                : nowMs - active.createdMs();
        // Compaction has merged the leader's old segments. A copy of them would otherwise get one for each segment.ms
        // of years.
        boolean isCleaned = lastOffset < log.marks().offset(Mark.CLEANED);
        if (!isCleaned && waitedMs > log.config().segmentMsMax() - active.rollJitterMs()) {
            return true;
        }
        return !active.canIndex(
                writer.staged().count() + 1, log.config().segments().indexBytes());
    }

    /** The time from which the age of a batch counts. */
    private long orArrival(long timestamp, long offset) {
        return Math.max(timestamp, log.marks().arrivals().timeMsAt(offset));
    }

    /** Writes all staged batches. */
    public void write() throws IOException {
        writer.write();
    }

    /** Writes all staged batches as a step of its own, and brings the log's own files up to date. */
    public void writeUnder(LogGuard guard) {
        guard.begin("appending to");
        try {
            write();
            log.segmentList().afterWrite();
            log.markFiles().markStart();
        } catch (IOException refused) {
            throw guard.takeBack("appending to", refused);
        }
    }

    public LogWriter writer() {
        return writer;
    }

    /** Moves the log's end forward to {@code offset}. */
    public void skipTo(long offset, long nowMs) throws IOException {
        write();
        if (offset > offsets.logEndOffset()) {
            writer.roll(offset, nowMs);
            offsets.advanceEndTo(offset);
            stagedEndOffset = offset;
        }
    }

    /**
     * Starts a new segment at the log's end. Returns false if batches wait for a slow disk, the disk is full, or no more
     * files can be opened. The caller can still delete old segments, which may free space.
     */
    public boolean rollAtEnd(long nowMs) throws IOException {
        if (!isEmpty()) {
            return false;
        }
        try {
            writer.roll(offsets.logEndOffset(), nowMs);
            return true;
        } catch (ShortageException shortage) {
            log.folder().noteShortage(shortage, nowMs);
            return false;
        }
    }

    @Override
    public long lastStagedMs() {
        return lastStagedMs;
    }

    @Override
    public void restartAt(long endOffset) {
        stagedEndOffset = endOffset;
    }

    @Override
    public void discard() {
        writer.discard();
    }

    private AppendMemory memory() {
        return log.environment().appends();
    }
}
