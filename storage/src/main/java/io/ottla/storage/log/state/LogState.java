package io.ottla.storage.log.state;

import io.ottla.storage.Invariant;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.disk.DiskFullException;
import io.ottla.storage.disk.OutOfFilesException;
import io.ottla.storage.disk.ShortageException;
import io.ottla.storage.log.CutFile;
import io.ottla.storage.log.LogCheckpoint;
import io.ottla.storage.log.LogConfig;
import io.ottla.storage.log.StorageFailure;
import io.ottla.storage.log.environment.LastWrites;
import io.ottla.storage.log.environment.LogEnvironment;
import io.ottla.storage.log.environment.SpaceGauge;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.log.tier.LogTier;
import io.ottla.storage.producer.ProducerStateTable;
import io.ottla.storage.segment.LogSegment;
import io.ottla.storage.segment.SegmentFacts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;

/** The state that the parts of a {@link PartitionLog} share. Belongs to the log's thread. */
public final class LogState {
    public final TopicPartition partition;
    public final Path folder;
    public final LogEnvironment environment;
    public final Segments segments = new Segments();
    public final ProducerStateTable producers;
    public final ProducerSnapshotFiles snapshots;
    public final LogEpochs epochs;
    public final LogHealth health;
    public final OwnFiles ownFiles;
    public List<CutFile> cutFiles;
    public LogConfig config;
    public long logStartOffset;
    public long logEndOffset;
    public long highWatermark;
    /** See {@link LogTier#tieredOffset}. */
    public long tieredOffset = LogTier.UNKNOWN;
    /** Retention and compaction leave the records from this offset on alone. */
    public long heldOffset = PartitionLog.NOTHING_HELD;

    /** True if anything has changed since the last clean close. */
    public boolean changed;

    /** True if a power failure could undo changes to names in the folder. */
    public boolean namesChanged;

    /** True if a power failure could remove the partition's whole folder. */
    public boolean folderUnflushed;

    /** Tells if the data folder has space for more records. */
    public final SpaceGauge space;

    public final CachedOffsets cached;

    /** True if a reader has got records since the last write. It probably reads along. */
    public boolean wasRead;

    /** Null unless the last write was copied for readers. */
    public LastWrites.Write lastWrite;

    private StorageFailure failure;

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

    public void noteNamesChanged() {
        namesChanged = true;
        changed = true;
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

    /** Throws the failure that has ended the use of this log, if there was one. */
    public void checkUsable() {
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
    public void noteShortage(ShortageException shortage, long nowMs) {
        switch (shortage) {
            case DiskFullException full -> space.noteFull(nowMs);
            case OutOfFilesException none -> environment.files().closeAll();
        }
    }

    public boolean hasFailed() {
        return failure != null;
    }
}
