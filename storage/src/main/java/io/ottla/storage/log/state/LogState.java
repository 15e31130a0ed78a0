package io.ottla.storage.log.state;

import io.ottla.storage.Invariant;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.disk.DiskFullException;
import io.ottla.storage.disk.FailedSyncMark;
import io.ottla.storage.disk.OutOfFilesException;
import io.ottla.storage.disk.ShortageException;
import io.ottla.storage.log.CutFile;
import io.ottla.storage.log.LogCheckpoint;
import io.ottla.storage.log.LogConfig;
import io.ottla.storage.log.StorageFailure;
import io.ottla.storage.log.environment.LastWrites;
import io.ottla.storage.log.environment.LogEnvironment;
import io.ottla.storage.log.environment.PendingDeletions;
import io.ottla.storage.log.environment.SpaceGauge;
import io.ottla.storage.producer.ProducerStateTable;
import io.ottla.storage.segment.LogSegment;
import io.ottla.storage.segment.SegmentFacts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The state that the parts of a {@code PartitionLog} share. Only its own methods set its fields.
 * Belongs to the log's thread.
 */
public final class LogState {
    public static final long TIERED_OFFSET_UNKNOWN = -1;
    public static final long NOTHING_HELD = Long.MAX_VALUE;

    public final TopicPartition partition;
    public final Path folder;
    public final LogEnvironment environment;
    public final Segments segments = new Segments();
    public final ProducerStateTable producers;
    public final ProducerSnapshotFiles snapshots;
    public final LogEpochs epochs;
    public final LogHealth health;
    public final SegmentListFile segmentList;
    public final MarkFiles markFiles;
    private List<CutFile> cutFiles;
    /** Null unless the cut files have changed since {@link #cutFiles} was built. A cut changes one for each segment. */
    private Set<CutFile> changedCutFiles;

    private LogConfig config;
    private long logStartOffset;
    private long logEndOffset;
    private long highWatermark;
    /** See {@code LogTier.tieredOffset}. */
    private long tieredOffset = TIERED_OFFSET_UNKNOWN;
    /** Retention and compaction leave the records from this offset on alone. */
    private long heldOffset = NOTHING_HELD;

    /** The high watermark at the last round of retention. */
    private long lastSeenHighWatermark = -1;

    /** True if anything has changed since the last clean close. */
    private boolean changed;

    /** True if a power failure could undo changes to names in the folder. */
    private boolean namesChanged;

    /** True if a power failure could remove the partition's whole folder. */
    private boolean folderUnflushed;

    /** Tells if the data folder has space for more records. */
    public final SpaceGauge space;

    /** The records that were written or checked once, and are probably in memory. */
    public final CachedOffsets cached;

    /** The records that were in memory a moment ago. {@link LogEnvironment#momentAt} gives its ages. */
    public final CachedOffsets justUsed;

    /** The records that were just written or checked. {@link LogEnvironment#instantAt} gives its ages. */
    public final CachedOffsets justChecked;

    /** True if a reader has got records since the last write. It probably reads along. */
    private boolean wasRead;

    /** Null unless the last write was copied for readers. */
    private LastWrites.Write lastWrite;

    private StorageFailure failure;

    /** Null unless the files lag behind a truncation. */
    private TruncationSteps truncationSteps;

    public LogState(RecoveredLog found, LogConfig config, LogEnvironment environment) {
        RecoveredFiles files = found.files();
        this.partition = found.partition();
        this.folder = withoutCaches(files.folder());
        this.environment = environment;
        this.config = config;
        this.cutFiles = files.cutFiles();
        this.space = environment.gaugeOf(logDirOf(files.folder()));
        this.producers = found.producers();
        this.health = found.health();
        health.noteRebuild(files.marks()
                .rebuild()
                .map(stored -> stored.within(found.checkpoint().logStartOffset(), found.logEndOffset())));
        health.noteProducersRebuilt();
        this.segmentList = new SegmentListFile(this, files);
        this.markFiles = new MarkFiles(this, files.marks());
        producers.useArrivals(files.marks().arrivals());
        this.snapshots = new ProducerSnapshotFiles(environment.disk(), folder, files.snapshots());
        for (SegmentFacts facts : files.segments()) {
            segments.add(new LogSegment(environment.files(), folder, facts, files.recoveredMs(), drawJitterMs()));
        }
        this.logStartOffset = found.checkpoint().logStartOffset();
        this.logEndOffset = found.logEndOffset();
        this.highWatermark = localStartOffset();
        checkOffsets(found.checkpoint().recoveryPoint());
        this.cached = new CachedOffsets(logEndOffset, environment.cacheClock().age());
        this.justUsed = new CachedOffsets(logEndOffset, LogEnvironment.momentAt(environment.steadyMs()));
        this.justChecked = new CachedOffsets(logEndOffset, LogEnvironment.instantAt(environment.steadyMs()));
        this.changed = !files.unchanged();
        this.epochs = new LogEpochs(found.epochs(), changed);
        this.namesChanged = changed;
        this.folderUnflushed = changed;
        if (changed) {
            // Recovery may have rebuilt index files, which are not on disk yet.
            segments.all().forEach(LogSegment::noteIndexesUnforced);
        }
        segments.countIn(environment.budget(), partition.topic());
    }

    /**
     * Copies a path. A path caches its text and the positions of its names once they were used. That would add about
     * 100 bytes to each idle log.
     */
    private static Path withoutCaches(Path path) {
        return path.resolveSibling(path.getFileName());
    }

    /**
     * Returns the log that replaces this one after a move to another data folder. It has the files of {@code copy}, and
     * this log's producers and epochs. This object does not change.
     *
     * @param copy the finished copy of this log
     * @param newFolder the copy's folder, which was renamed after the copy was closed
     */
    public RecoveredLog continuedIn(RecoveredLog copy, Path newFolder, OptionalLong cleanedOffset) {
        Path copied = copy.files().folder();
        if (copy.logEndOffset() != logEndOffset) {
            throw new IllegalStateException(
                    copied + " ends at offset " + copy.logEndOffset() + ", but " + folder + " at " + logEndOffset);
        }
        long firstOffset = copy.files().segments().getFirst().baseOffset();
        if (firstOffset > localStartOffset()) {
            throw new IllegalStateException(copied + " begins at offset " + firstOffset + ", after the start of "
                    + folder + " at " + localStartOffset());
        }
        LogCheckpoint checkpoint =
                copy.checkpoint().withLogStartOffset(logStartOffset).withCleanedOffset(cleanedOffset);
        return new RecoveredLog(
                partition,
                copy.files().movedTo(newFolder),
                checkpoint,
                logEndOffset,
                producers,
                epochs.cache(),
                health);
    }

    /** A log that has failed within a truncation may have no segment. */
    public long localStartOffset() {
        return segments.count() == 0
                ? logStartOffset
                : Math.max(logStartOffset, segments.first().baseOffset());
    }

    public boolean hasRemotePart() {
        return logStartOffset < localStartOffset();
    }

    /** Leaves the snapshot after the remote records alone. A crash could tear it, and no batch on disk could rebuild it. */
    public void writeSnapshotAtEnd() throws IOException {
        if (!(hasRemotePart() && localStartOffset() == logEndOffset && snapshots.has(logEndOffset))) {
            snapshots.write(logEndOffset, producers.snapshot());
        }
    }

    /** All offsets of the segment at {@code index} are lower than the result. */
    public long endOfSegment(int index) {
        return index + 1 < segments.count() ? segments.get(index + 1).baseOffset() : logEndOffset;
    }

    /** The first offset of the log that lies in a segment with stored bytes, or in the last segment. */
    public long firstStoredOffset() {
        int index = Math.max(0, segments.floor(logStartOffset));
        while (index < segments.count() - 1 && !segments.get(index).hasStoredBytes()) {
            index++;
        }
        return Math.max(logStartOffset, segments.get(index).baseOffset());
    }

    /** The data folder that holds the partition's folder. */
    public Path logDir() {
        return logDirOf(folder);
    }

    private static Path logDirOf(Path folder) {
        return folder.toAbsolutePath().getParent();
    }

    public long drawJitterMs() {
        long most = Math.min(config.segments().jitterMs(), config.segments().ms());
        return most <= 0 ? 0 : environment.random().nextLong(most);
    }

    public LogConfig config() {
        return config;
    }

    public void configure(LogConfig config) {
        this.config = config;
        if (!config.tier().isEnabled()) {
            tieredOffset = TIERED_OFFSET_UNKNOWN;
        }
    }

    // Offsets.

    /** Checks the order of the offsets, between two operations. The recovery point may lie below the log's start. */
    public void checkOffsets(long recoveryPoint) {
        long lastBaseOffset = segments.active().baseOffset();
        long end = logEndOffset;
        Invariant.check(
                lastBaseOffset <= end, "the last segment begins at the log's end or before", lastBaseOffset, end);
        Invariant.check(logStartOffset <= end, "the log's start is never above its end", logStartOffset, end);
        Invariant.check(recoveryPoint <= end, "the recovery point is never above the log's end", recoveryPoint, end);
        Invariant.check(
                logStartOffset <= highWatermark && highWatermark <= end,
                "the high watermark lies between the log's start and its end",
                highWatermark,
                end);
    }

    public long logStartOffset() {
        return logStartOffset;
    }

    public long logEndOffset() {
        return logEndOffset;
    }

    public StoredMarks marks() {
        return markFiles.get();
    }

    public long highWatermark() {
        return highWatermark;
    }

    public long tieredOffset() {
        return tieredOffset;
    }

    /** Notes a round of retention. Returns true if the high watermark has stood still since the last one. */
    public boolean noteRetentionRound() {
        long before = lastSeenHighWatermark;
        lastSeenHighWatermark = highWatermark();
        return before == lastSeenHighWatermark;
    }

    public long heldOffset() {
        return heldOffset;
    }

    public void advanceStartTo(long offset) {
        logStartOffset = offset;
        highWatermark = Math.max(highWatermark, offset);
    }

    /** Notes that the batches below {@code endOffset} are in the file. */
    public void noteWritten(long endOffset) {
        logEndOffset = endOffset;
        wasRead = false;
        changed = true;
    }

    /** Moves the end without a write, over a gap. */
    public void moveEndTo(long offset) {
        logEndOffset = offset;
    }

    /** Notes that the records from {@code offset} on were removed. */
    public void noteTruncated(long offset) {
        logEndOffset = offset;
        logStartOffset = Math.min(logStartOffset, offset);
        highWatermark = Math.min(highWatermark, offset);
        tieredOffset = TIERED_OFFSET_UNKNOWN;
    }

    /** Notes that all segments were removed. {@link #noteRestarted} follows. */
    public void noteEmptied(long startOffset) {
        logStartOffset = startOffset;
        tieredOffset = TIERED_OFFSET_UNKNOWN;
    }

    /** Notes that an emptied log has a new segment at {@code offset}. */
    public void noteRestarted(long offset) {
        logEndOffset = offset;
        highWatermark = offset;
    }

    /** Sets the high watermark, limited to the log's local start and end; returns the new value. */
    public long updateHighWatermark(long offset) {
        highWatermark = Math.clamp(offset, localStartOffset(), logEndOffset);
        producers.highWatermarkAdvanced(highWatermark);
        return highWatermark;
    }

    public void setTieredOffset(long offset) {
        tieredOffset = offset;
    }

    public void holdFrom(long offset) {
        heldOffset = offset;
    }

    // What is not on disk yet.

    public boolean changed() {
        return changed;
    }

    public boolean namesChanged() {
        return namesChanged;
    }

    public boolean folderUnflushed() {
        return folderUnflushed;
    }

    public void noteChanged() {
        changed = true;
    }

    public void noteNamesChanged() {
        namesChanged = true;
        changed = true;
    }

    /** Notes that the log's owner flushes the entry of the partition's folder in its data folder. */
    public void leaveFolderToCaller() {
        folderUnflushed = false;
    }

    /** Notes that a flush has taken over the names and the folder. */
    public void noteFlushBegun() {
        namesChanged = false;
        folderUnflushed = false;
    }

    /** Leaves to the next flush what a postponed one had taken over. */
    public void noteFlushPostponed(boolean hadNames, boolean hadFolder) {
        namesChanged |= hadNames;
        folderUnflushed |= hadFolder;
    }

    /** True until the files have followed the last truncation. */
    public boolean isTruncating() {
        return truncationSteps != null;
    }

    /** The steps of the truncation that is under way. Begins a truncation if there is none. */
    public TruncationSteps truncationSteps(long nowMs) {
        if (truncationSteps == null) {
            truncationSteps = new TruncationSteps(this, nowMs);
        }
        truncationSteps.noteTime(nowMs);
        return truncationSteps;
    }

    /** Runs the remaining steps of a truncation on this thread. */
    void runTruncationSteps() throws IOException {
        if (truncationSteps != null) {
            truncationSteps.runAll();
        }
    }

    /** Ends a truncation. If steps remain, the files stay as after a kill. */
    public void dropTruncationSteps() {
        if (truncationSteps != null) {
            truncationSteps.close();
            truncationSteps = null;
        }
    }

    // Readers that read along.

    public boolean wasRead() {
        return wasRead;
    }

    public LastWrites.Write lastWrite() {
        return lastWrite;
    }

    public void noteRead() {
        wasRead = true;
    }

    public void keepLastWrite(LogSegment segment, LastWrites.Copy copy) {
        lastWrite = environment.lastWrites().keep(segment, copy);
    }

    public void dropLastWrite() {
        lastWrite = null;
    }

    // Cut files.

    public List<CutFile> cutFiles() {
        if (changedCutFiles != null) {
            cutFiles = List.copyOf(changedCutFiles);
            changedCutFiles = null;
        }
        return cutFiles;
    }

    public void addCutFile(CutFile file) {
        changedCutFiles().add(file);
    }

    public void forgetCutFile(CutFile file) {
        changedCutFiles().remove(file);
    }

    private Set<CutFile> changedCutFiles() {
        if (changedCutFiles == null) {
            changedCutFiles = new LinkedHashSet<>(cutFiles);
        }
        return changedCutFiles;
    }

    // Failures.

    /** Throws the failure that has ended the use of this log, if there was one. */
    public void checkUsable() {
        if (failure != null) {
            throw failure;
        }
    }

    /** Ends the use of this log; returns the exception to throw. */
    StorageFailure fail(String doing, IOException cause) {
        FailedSyncMark.setAfter(cause, environment.disk(), logDir());
        failure = new StorageFailure(logDir(), doing + " " + partition, cause);
        return failure;
    }

    /**
     * Handles a shortage that made work on this log fail. If the disk is full, records are refused for a while. If too
     * many files are open, the files of all logs with this environment are closed, so that the next try can succeed.
     */
    public void noteShortage(ShortageException shortage, long nowMs) {
        switch (shortage) {
            case DiskFullException full -> space.noteFull(nowMs);
            case OutOfFilesException none -> environment.files().closeAll();
        }
    }

    /**
     * Runs a step that takes a new name, in the middle of a change that cannot be undone. If the disk has just filled,
     * the step is repeated in the room of the log's files that wait for their deletion.
     */
    public void withRoom(LogGuard.Change step) throws IOException {
        try {
            step.run();
        } catch (DiskFullException full) {
            segmentList.force();
            for (PendingDeletions.Deletion deletion : environment.deletions().takeEarly(one -> one.isIn(folder))) {
                for (Path file : deletion.files()) {
                    environment.disk().delete(file);
                }
            }
            // A file system's journal hands out freed blocks only after its commit.
            environment.disk().forceDirectory(folder);
            step.run();
        }
    }

    public boolean hasFailed() {
        return failure != null;
    }
}
