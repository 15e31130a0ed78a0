package io.ottla.storage.log.partition;

import io.ottla.storage.TopicPartition;
import io.ottla.storage.epoch.EpochEndOffset;
import io.ottla.storage.job.DiskJob;
import io.ottla.storage.job.DiskShare;
import io.ottla.storage.job.JobKind;
import io.ottla.storage.log.LogConfig;
import io.ottla.storage.log.LogPast;
import io.ottla.storage.log.Shortage;
import io.ottla.storage.log.StorageFailure;
import io.ottla.storage.log.append.AppendRequest;
import io.ottla.storage.log.append.BackgroundWrites;
import io.ottla.storage.log.append.LogAppender;
import io.ottla.storage.log.append.LogArrivals;
import io.ottla.storage.log.append.StageResult;
import io.ottla.storage.log.compact.LogCompactor;
import io.ottla.storage.log.cut.LogCuts;
import io.ottla.storage.log.cut.LogCutter;
import io.ottla.storage.log.cut.LogRetention;
import io.ottla.storage.log.cut.LogTruncation;
import io.ottla.storage.log.environment.LogEnvironment;
import io.ottla.storage.log.environment.SpaceGauge;
import io.ottla.storage.log.flush.LogFlusher;
import io.ottla.storage.log.flush.LogFlushes;
import io.ottla.storage.log.read.AtLeast;
import io.ottla.storage.log.read.BatchWalk;
import io.ottla.storage.log.read.ColdReads;
import io.ottla.storage.log.read.LogReader;
import io.ottla.storage.log.read.LogSlice;
import io.ottla.storage.log.read.OffsetSearch;
import io.ottla.storage.log.read.ReadResult;
import io.ottla.storage.log.repair.LogRebuilds;
import io.ottla.storage.log.repair.LogRepairs;
import io.ottla.storage.log.state.LogEpochs;
import io.ottla.storage.log.state.LogGuard;
import io.ottla.storage.log.state.LogHealth;
import io.ottla.storage.log.state.LogOffsets;
import io.ottla.storage.log.state.LogState;
import io.ottla.storage.log.state.RecoveredLog;
import io.ottla.storage.log.tier.LogTier;
import io.ottla.storage.producer.AppendOrigin;
import io.ottla.storage.producer.ProducerStateTable;
import io.ottla.storage.segment.AbortedTransaction;
import io.ottla.storage.segment.SegmentFileName;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;

/**
 * The log of one partition. One thread owns it and calls all methods. They wait for no other, except for {@link #writes}.
 *
 * <p>Appending, reading and truncating are methods of this class. Other jobs have a class each: {@link #flushes},
 * {@link #closing}, {@link #cuts}, {@link #retention}, {@link #epochs}, {@link #search}, {@link #compactor},
 * {@link #coldReads}, {@link #producers}, {@link #tier}.
 *
 * <p>The methods throw:
 *
 * <ul>
 *   <li>{@link Shortage}: the disk is full, or no more files can be opened. The log is unchanged and can be used.
 *   <li>{@link StorageFailure}: the disk failed. Every later call throws it again, and the caller takes the data folder
 *       offline.
 *   <li>{@link io.ottla.storage.segment.CorruptLogException}: a batch on disk is damaged. Only this partition is
 *       affected.
 *   <li>{@link io.ottla.storage.BrokenInvariantException}: an error in this code was noticed before it could damage the
 *       log. The caller takes the partition offline.
 * </ul>
 */
public final class PartitionLog {
    /** The {@link #heldOffset} of a log that holds no records back. */
    public static final long NOTHING_HELD = LogOffsets.NOTHING_HELD;

    private final LogState log;
    private final LogOffsets offsets;
    private final LogFlusher flusher;
    private final LogAppender appender;
    private final LogReader reader;
    private final ColdReads coldReads;
    private final LogTruncation truncation;
    private final LogCompactor compactor;
    private final LogGuard guard;

    /** Takes over a log that recovery has opened. */
    public PartitionLog(RecoveredLog found, LogConfig config, LogEnvironment environment) {
        this.log = LogState.of(found, config, environment);
        this.offsets = log.offsets();
        this.flusher = new LogFlusher(log, found.files().recoveredMs());
        this.appender = new LogAppender(log, flusher);
        this.reader = new LogReader(log.segments(), offsets, log.health(), log.readCache());
        this.coldReads =
                new ColdReads(log.folder(), log.segments(), offsets, log.epochs(), log.health(), log.readCache());
        this.truncation = new LogTruncation(log, flusher);
        this.guard = new LogGuard(log, appender, truncation);
        this.compactor =
                new LogCompactor(log, flusher, reader, guard, found.checkpoint().cleanedOffset());
        configure(config);
    }

    // The log and its parts.

    public TopicPartition partition() {
        return log.folder().partition();
    }

    /** The partition's folder. */
    public Path folder() {
        return log.folder().path();
    }

    /** Replaces the configuration. A log that is no longer tiered gives up its records in the bucket. */
    public void configure(LogConfig config) {
        log.liveConfig().set(config);
        if (!config.tier().isEnabled()) {
            offsets.setTieredOffset(LogOffsets.TIERED_OFFSET_UNKNOWN);
            truncation.startAt(offsets.localStartOffset());
        }
    }

    /** The file that gets the next records. */
    public ActiveFile activeFile() {
        String name = SegmentFileName.of(log.segments().active().baseOffset(), SegmentFileName.Kind.LOG);
        return new ActiveFile(
                folder().resolve(name),
                log.segments().active().baseOffset(),
                log.segments().active().sizeBytes());
    }

    /** True if the {@link #activeFile} was removed or replaced, so that the next start would miss the new records. */
    public boolean hasLostActiveFile() {
        return !log.status().isTruncating()
                && activeFile().isLost(log.folder().disk(), log.segments().active());
    }

    public int segmentCount() {
        return log.segments().count();
    }

    /** Bytes in all {@code .log} files. */
    public long sizeBytes() {
        return log.segments().sizeBytes();
    }

    /** The state of the log's producers and their transactions. Staging a batch updates it. */
    public ProducerStateTable producers() {
        return log.producers();
    }

    /** Tells if the data folder has room. Check this before staging records of clients or coordinators. */
    public SpaceGauge space() {
        return log.folder().space();
    }

    /** Opens background work on this log in the budget of its disk. The caller must close it. */
    public DiskJob openJob(JobKind kind) {
        return log.environment()
                .jobs()
                .open(kind, log.folder().partition(), log.folder().logDir());
    }

    /** The pace of background work on this log's disk. */
    public DiskShare share() {
        return log.folder().share();
    }

    public LogEpochs epochs() {
        return log.epochs();
    }

    public LogHealth health() {
        return log.health();
    }

    public OffsetSearch search() {
        return new OffsetSearch(log.segments(), offsets, log.epochs(), guard);
    }

    public BatchWalk walk() {
        return new BatchWalk(log.segments(), guard);
    }

    /** Truncates the log without losing the records. */
    public LogCuts cuts() {
        return new LogCuts(cutter(), coldReads);
    }

    /** Replaces damaged records. */
    public LogRepairs repairs() {
        return new LogRepairs(log, guard, flusher, reader, compactor, coldReads);
    }

    /** Begins and ends the repairs that span many segments. */
    public LogRebuilds rebuilds() {
        return new LogRebuilds(log, guard, compactor);
    }

    public LogFlushes flushes() {
        return new LogFlushes(log.status(), offsets, guard, flusher);
    }

    public LogClosing closing() {
        return new LogClosing(log, guard, appender, flusher, compactor);
    }

    public LogTier tier() {
        return new LogTier(log, guard);
    }

    public BackgroundWrites writes() {
        return new BackgroundWrites(log.status(), log.markFiles(), appender.writer());
    }

    public LogArrivals arrivals() {
        return new LogArrivals(log.markFiles(), guard);
    }

    public LogCompactor compactor() {
        return compactor;
    }

    /** Tells if a {@link #read} would wait for the disk. */
    public ColdReads coldReads() {
        return coldReads;
    }

    // Offsets.

    /** The first offset that may be read. */
    public long logStartOffset() {
        return offsets.logStartOffset();
    }

    /** The log's start. If a damaged log without tiering has lost its oldest segments, the offset after them. */
    public long firstStoredOffset() {
        return log.health().isDamaged() && !log.config().tier().isEnabled()
                ? offsets.firstStoredOffset()
                : offsets.logStartOffset();
    }

    /** The end of the written log. Staged batches count only for {@link #stagedEndOffset}. */
    public long logEndOffset() {
        return offsets.logEndOffset();
    }

    public long stagedEndOffset() {
        return appender.stagedEndOffset();
    }

    /** After a restart, this is the log's local start until {@link #updateHighWatermark} is called. */
    public long highWatermark() {
        return offsets.highWatermark();
    }

    /** Sets the high watermark, limited to the log's local start and end; returns the new value. */
    public long updateHighWatermark(long highWatermark) {
        long limited = offsets.updateHighWatermark(highWatermark);
        log.producers().highWatermarkAdvanced(limited);
        return limited;
    }

    /** The high watermark, or the start of the first open transaction if that is lower. */
    public long lastStableOffset() {
        return guard.lastStableOffset();
    }

    /** The first offset that consumers may not read yet, though it may be committed. Never below the log's start. */
    public long heldOffset() {
        return Math.max(offsets.heldOffset(), offsets.logStartOffset());
    }

    /** Sets the {@link #heldOffset}. Retention and compaction stop there. */
    public void holdFrom(long offset) {
        offsets.holdFrom(offset);
    }

    /** Records below this offset are on disk. Goes into {@code recovery-point-offset-checkpoint}. */
    public long recoveryPoint() {
        return offsets.recoveryPoint();
    }

    /** The end offset of an epoch, or of the largest known epoch before it. */
    public EpochEndOffset endOffsetForEpoch(int leaderEpoch) {
        return log.epochs().endOf(leaderEpoch, offsets.logEndOffset());
    }

    // Appending.

    /**
     * Checks one batch, gives it its offsets and stamps them into {@code batch}. {@link #write} appends the batch to
     * the file. Until then, the buffer must not be changed, and no client may be told of the batch. The write moves the
     * buffer's position to its limit.
     *
     * <p>The CRC is not checked, because the caller checks it when a batch arrives. If the batch needs a new segment,
     * this method first writes all staged batches. If the batch ends a transaction, this method writes it together with
     * all staged batches. Both wait if the last write was one of the {@link #writes} in the background.
     *
     * @param batch one batch of format v2, from the buffer's position to its limit
     * @throws Shortage when staged batches could not be written; no batch is staged any more
     */
    public StageResult stage(ByteBuffer batch, AppendRequest request) {
        guard.begin("appending to");
        try {
            return appender.stage(batch, request);
        } catch (IOException refused) {
            throw guard.takeBack("appending to", refused);
        }
    }

    /** Stages a batch that is no transaction marker and needs no verification of its transaction. */
    public StageResult stage(ByteBuffer batch, AppendOrigin origin, int leaderEpoch, long nowMs) {
        return stage(batch, new AppendRequest(origin, leaderEpoch, nowMs));
    }

    /**
     * Writes all staged batches. From now on, they can be read, and survive a crash of the process. Only flushed
     * batches survive a power failure.
     *
     * @throws Shortage when the batches could not be written; they are no longer staged
     */
    public void write() {
        // No batch is staged during a truncation.
        if (!log.status().isTruncating()) {
            appender.writeUnder(guard);
        }
    }

    /** True if batches are staged and not written. */
    public boolean hasStaged() {
        return !appender.isEmpty();
    }

    /** True if the disk has failed, so that the log must not be used any more. */
    public boolean hasFailed() {
        return log.status().hasFailed();
    }

    /** Closes the active segment, unless it is empty, and starts a new one. */
    public void roll(long nowMs) {
        guard.runOrTakeBack("rolling", () -> {
            appender.write();
            appender.writer().roll(offsets.logEndOffset(), nowMs);
            return null;
        });
    }

    /** Moves the log's end forward to {@code offset}, leaving a gap without records. */
    public void skipTo(long offset, long nowMs) {
        guard.runOrTakeBack("rolling", () -> {
            appender.skipTo(offset, nowMs);
            return null;
        });
    }

    // Reading.

    /**
     * The batches from the one that holds {@code startOffset} on, within one segment. Empty when there are none yet.
     * The caller releases the slice.
     *
     * @param upperBoundOffset where the reader has to stop: the high watermark, last stable offset or log end offset
     */
    public ReadResult read(long startOffset, int maxBytes, AtLeast atLeast, long upperBoundOffset) {
        return guard.read(() -> reader.read(startOffset, maxBytes, atLeast, upperBoundOffset));
    }

    /** The aborted transactions whose records a reader of committed records has to skip in {@code slice}. */
    public List<AbortedTransaction> abortedTransactions(long startOffset, LogSlice slice) {
        return guard.read(() -> reader.abortedIn(startOffset, slice));
    }

    /** The aborted transactions with records from {@code fromOffset} to {@code toOffset} (exclusive). */
    public List<AbortedTransaction> abortedTransactions(long fromOffset, long toOffset) {
        return guard.read(() -> reader.aborted(fromOffset, toOffset));
    }

    /** True if a transaction of {@code slice} may have ended in a segment that is lost or not rebuilt yet. It would then pass for committed. */
    public boolean mayLackMarker(long startOffset, LogSlice slice) {
        return log.health().mayLackRecords() && guard.read(() -> reader.mayLackMarker(startOffset, slice));
    }

    // Removing records.

    /**
     * Moves the log's start forward to {@code offset}, as DeleteRecords asks. The next retention deletes the segments
     * before it.
     *
     * @return false when the offset is above the high watermark; true also when the log already starts there or later
     */
    public boolean advanceLogStartOffset(long offset) {
        log.status().checkUsable();
        if (offset > offsets.highWatermark()) {
            return false;
        }
        truncation.startAt(offset);
        return true;
    }

    /** Deletes the oldest segments. */
    public LogRetention retention() {
        return new LogRetention(cutter(), coldReads);
    }

    /**
     * Removes all records from {@code offset} on. This may lower the recovery point. The caller must store the recovery
     * point before it appends again.
     */
    public void truncateTo(long offset, long nowMs) {
        cutter().truncateTo(offset, nowMs);
    }

    /**
     * Removes all records; the next one gets {@code offset}. The log's start and the recovery point become {@code
     * offset}, too. The caller writes them to their checkpoints.
     */
    public void truncateFullyAndStartAt(long offset, long nowMs) {
        cutter().truncateFullyAndStartAt(offset, nowMs);
    }

    /** Like {@link #truncateFullyAndStartAt}, for a tiered log that is not {@linkplain #isBusy busy}. */
    public void continueAfter(LogPast past, long nowMs) {
        cutter().continueAfter(past, nowMs);
    }

    private LogCutter cutter() {
        return new LogCutter(log, guard, appender, reader, compactor, truncation);
    }

    // Moving to another data folder.

    /** True if another thread works on the log's files: a flush, a compaction, a repair or a truncation. */
    public boolean isBusy() {
        return flusher.isRunning()
                || compactor.isRunning()
                || log.health().isRepairRunning()
                || log.status().isTruncating();
    }

    /** The number of times that records were removed from the log's end. */
    public long truncations() {
        return offsets.truncations();
    }

    /**
     * Hands this log over to its finished copy in another data folder. The result has the copy's files, and this log's
     * producers and epochs. This log must not be used afterwards.
     *
     * @param folder the copy's folder, which was renamed since the copy was closed
     * @param cleanedOffset up to where the copy is compacted
     */
    public RecoveredLog continuedIn(RecoveredLog copy, Path folder, OptionalLong cleanedOffset) {
        return log.continuedIn(copy, folder, cleanedOffset);
    }
}
