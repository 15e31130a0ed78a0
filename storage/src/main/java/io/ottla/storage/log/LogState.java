package io.ottla.storage.log;

import io.ottla.storage.Invariant;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.disk.DiskFullException;
import io.ottla.storage.disk.OutOfFilesException;
import io.ottla.storage.disk.ShortageException;
import io.ottla.storage.producer.ProducerStateTable;
import io.ottla.storage.segment.LogSegment;
import io.ottla.storage.segment.SegmentFacts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;

/** The state that the parts of a {@link PartitionLog} share. Belongs to the log's thread. */
final class LogState {
    final TopicPartition partition;
    final Path folder;
    final LogEnvironment environment;
    final Segments segments = new Segments();
    final ProducerStateTable producers;
    final ProducerSnapshotFiles snapshots;
    final LogEpochs epochs;
    final LogHealth health;
    final OwnFiles ownFiles;
    List<CutFile> cutFiles;
    LogConfig config;
    long logStartOffset;
    long logEndOffset;
    long highWatermark;
    /** See {@link LogTier#tieredOffset}. */
    long tieredOffset = LogTier.UNKNOWN;
    /** Retention and compaction leave the records from this offset on alone. */
    long heldOffset = PartitionLog.NOTHING_HELD;

    /** True if anything has changed since the last clean close. */
    boolean changed;

    /** True if a power failure could undo changes to names in the folder. */
    boolean namesChanged;

    /** True if a power failure could remove the partition's whole folder. */
    boolean folderUnflushed;

    /** Tells if the data folder has space for more records. */
    final SpaceGauge space;

    final CachedOffsets cached;

    /** True if a reader has got records since the last write. It probably reads along. */
    boolean wasRead;

    /** Null unless the last write was copied for readers. */
    LastWrites.Write lastWrite;

    private StorageFailure failure;

    LogState(RecoveredLog found, LogConfig config, LogEnvironment environment) {
        RecoveredFiles files = found.files();
        this.partition = found.partition();
        this.folder = withoutCaches(files.folder());
        this.environment = environment;
        this.config = config;
        this.cutFiles = files.cutFiles();
        this.space = environment.gaugeOf(logDirOf(files.folder()));
        this.producers = found.producers();
        this.health = found.health();
        this.ownFiles = new OwnFiles(this, files);
        this.snapshots = new ProducerSnapshotFiles(environment.disk(), folder, files.snapshots());
        for (SegmentFacts facts : files.segments()) {
            segments.add(new LogSegment(environment.files(), folder, facts, files.recoveredMs(), drawJitterMs()));
        }
        this.logStartOffset = found.checkpoint().logStartOffset();
        this.logEndOffset = found.logEndOffset();
        Invariant.check(
                logStartOffset <= logEndOffset, "the log's start is never above its end", logStartOffset, logEndOffset);
        Invariant.check(
                segments.active().baseOffset() <= logEndOffset,
                "the last segment begins at the log's end or before",
                segments.active().baseOffset(),
                logEndOffset);
        this.highWatermark = localStartOffset();
        this.cached = new CachedOffsets(logEndOffset, environment.cacheClock().age());
        this.changed = !files.unchanged();
        this.epochs = new LogEpochs(found.epochs(), changed);
        this.namesChanged = changed;
        this.folderUnflushed = changed;
        if (changed) {
            // Recovery may have rebuilt index files, which are not on disk yet.
            segments.all().forEach(LogSegment::noteIndexesUnforced);
        }
        segments.countIn(environment.budget());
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
    RecoveredLog continuedIn(RecoveredLog copy, Path newFolder, OptionalLong cleanedOffset) {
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
    long localStartOffset() {
        return segments.count() == 0
                ? logStartOffset
                : Math.max(logStartOffset, segments.first().baseOffset());
    }

    boolean hasRemotePart() {
        return logStartOffset < localStartOffset();
    }

    /** Leaves the snapshot after the remote records alone. A crash could tear it, and no batch on disk could rebuild it. */
    void writeSnapshotAtEnd() throws IOException {
        if (!(hasRemotePart() && localStartOffset() == logEndOffset && snapshots.has(logEndOffset))) {
            snapshots.write(logEndOffset, producers.snapshot());
        }
    }

    /** All offsets of the segment at {@code index} are lower than the result. */
    long endOfSegment(int index) {
        return index + 1 < segments.count() ? segments.get(index + 1).baseOffset() : logEndOffset;
    }

    /** The first offset of the log that lies in a segment with stored bytes, or in the last segment. */
    long firstStoredOffset() {
        int index = Math.max(0, segments.floor(logStartOffset));
        while (index < segments.count() - 1 && !segments.get(index).hasStoredBytes()) {
            index++;
        }
        return Math.max(logStartOffset, segments.get(index).baseOffset());
    }

    void noteNamesChanged() {
        namesChanged = true;
        changed = true;
    }

    /** The data folder that holds the partition's folder. */
    Path logDir() {
        return logDirOf(folder);
    }

    private static Path logDirOf(Path folder) {
        return folder.toAbsolutePath().getParent();
    }

    long drawJitterMs() {
        long most = Math.min(config.segments().jitterMs(), config.segments().ms());
        return most <= 0 ? 0 : environment.random().nextLong(most);
    }

    /** Throws the failure that has ended the use of this log, if there was one. */
    void checkUsable() {
        if (failure != null) {
            throw failure;
        }
    }

    /** Ends the use of this log; returns the exception to throw. */
    StorageFailure fail(String doing, IOException cause) {
        failure = new StorageFailure(logDir(), doing + " " + partition, cause);
        return failure;
    }

    /**
     * Handles a shortage that made work on this log fail. If the disk is full, records are refused for a while. If too
     * many files are open, the files of all logs with this environment are closed, so that the next try can succeed.
     */
    void noteShortage(ShortageException shortage, long nowMs) {
        switch (shortage) {
            case DiskFullException full -> space.noteFull(nowMs);
            case OutOfFilesException none -> environment.files().closeAll();
        }
    }

    boolean hasFailed() {
        return failure != null;
    }
}
