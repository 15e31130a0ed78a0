package io.ottla.storage.log.state;

import io.ottla.storage.disk.DiskFullException;
import io.ottla.storage.log.LogCheckpoint;
import io.ottla.storage.log.LogConfig;
import io.ottla.storage.log.environment.LogEnvironment;
import io.ottla.storage.log.environment.PendingDeletions;
import io.ottla.storage.producer.ProducerStateTable;
import io.ottla.storage.segment.LogSegment;
import io.ottla.storage.segment.SegmentFacts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.random.RandomGenerator;

/**
 * The parts of one open log. Each part keeps its own state and its own rules, and none of them knows this record.
 *
 * <p>A class that uses a few parts gets only those, as {@code LogReader} does. Only an operation that spans most parts,
 * such as an append or a truncation, gets them all. Belongs to the log's thread.
 *
 * @param environment the resources that all logs of the thread share
 * @param folder the place of the log's files
 * @param status whether the log is usable, is being truncated, or has failed
 * @param offsets the start, the high watermark, the end and the recovery point
 * @param producers the sequence numbers and open transactions at the log's end
 * @param snapshots the stored producers at earlier offsets
 * @param health the known damage, and the progress of its repair
 * @param segmentList the file by which a start notices lost segments
 * @param markFiles small files that tell of compactions, gaps and repairs
 * @param cutFiles the files that keep truncated records
 * @param unflushed the names and small files that the next flush must force
 * @param readCache which records are in memory
 */
public record LogState(
        LogEnvironment environment,
        LogFolder folder,
        LiveConfig liveConfig,
        LogStatus status,
        Segments segments,
        LogOffsets offsets,
        LogEpochs epochs,
        ProducerStateTable producers,
        ProducerSnapshotFiles snapshots,
        LogHealth health,
        SegmentListFile segmentList,
        MarkFiles markFiles,
        CutFiles cutFiles,
        Unflushed unflushed,
        ReadCache readCache) {

    /** Takes over a log that recovery has opened. */
    public static LogState of(RecoveredLog found, LogConfig config, LogEnvironment environment) {
        RecoveredFiles files = found.files();
        LogFolder folder = new LogFolder(found.partition(), files.folder(), environment);
        if (!files.binned().isEmpty()) {
            handToBin(files, folder, environment);
        }
        LiveConfig liveConfig = new LiveConfig(config);
        LogHealth health = found.health();
        health.noteRebuild(files.marks()
                .rebuild()
                .map(stored -> stored.within(found.checkpoint().logStartOffset(), found.logEndOffset())));
        health.noteProducersRebuilt();
        found.producers().useArrivals(files.marks().arrivals());
        Segments segments = segmentsOf(files, folder, config, environment);
        LogOffsets offsets = new LogOffsets(segments, found.checkpoint(), found.logEndOffset());
        files.binned().forEach(file -> offsets.settleStart(file.endOffset()));
        segments.countIn(environment.budget(), found.partition().topic());
        LogEpochs epochs = new LogEpochs(found.epochs(), !files.unchanged());
        Unflushed unflushed = new Unflushed(folder, epochs, files);
        return new LogState(
                environment,
                folder,
                liveConfig,
                new LogStatus(folder),
                segments,
                offsets,
                epochs,
                found.producers(),
                new ProducerSnapshotFiles(environment.disk(), folder.path(), files.snapshots()),
                health,
                new SegmentListFile(folder, segments, health, unflushed, files),
                new MarkFiles(folder, liveConfig, offsets, found.producers(), unflushed, files.marks()),
                new CutFiles(files.cutFiles()),
                unflushed,
                new ReadCache(environment, found.logEndOffset()));
    }

    /** The bin may have been turned off since it took the files. */
    private static void handToBin(RecoveredFiles files, LogFolder folder, LogEnvironment environment) {
        List<Path> paths =
                files.binned().stream().map(file -> folder.resolve(file.name())).toList();
        environment
                .bin()
                .ifPresentOrElse(
                        bin -> bin.noteSegments(folder.partition()),
                        () -> folder.deleteLater(paths, files.recoveredMs(), 0));
    }

    private static Segments segmentsOf(
            RecoveredFiles files, LogFolder folder, LogConfig config, LogEnvironment environment) {
        Segments segments = new Segments();
        for (SegmentFacts facts : files.segments()) {
            long jitterMs = drawJitterMs(config, environment.random());
            segments.add(new LogSegment(environment.files(), folder.path(), facts, files.recoveredMs(), jitterMs));
        }
        if (!files.unchanged()) {
            // Recovery may have rebuilt index files, which are not on disk yet.
            segments.all().forEach(LogSegment::noteIndexesUnforced);
        }
        return segments;
    }

    private static long drawJitterMs(LogConfig config, RandomGenerator random) {
        long mostMs = Math.min(config.segments().jitterMs(), config.segments().ms());
        return mostMs <= 0 ? 0 : random.nextLong(mostMs);
    }

    public LogConfig config() {
        return liveConfig.get();
    }

    public StoredMarks marks() {
        return markFiles.get();
    }

    /** Makes a segment that can become the active one. It has no files yet. */
    public LogSegment newSegment(long baseOffset, long nowMs) {
        long jitterMs = drawJitterMs(config(), environment.random());
        return LogSegment.withoutFiles(environment.files(), folder.path(), baseOffset, nowMs, jitterMs);
    }

    /**
     * Runs a step that takes a new name, in the middle of a change that cannot be undone. If the disk has just filled,
     * the step is repeated in the room of the log's files that wait for their deletion.
     */
    public void withRoom(LogGuard.Change step) throws IOException {
        try {
            step.run();
        } catch (DiskFullException _) {
            segmentList.force();
            for (PendingDeletions.Deletion deletion :
                    environment.deletions().takeEarly(pending -> pending.isIn(folder.path()))) {
                for (Path file : deletion.files()) {
                    folder.disk().delete(file);
                }
            }
            // A file system's journal hands out freed blocks only after its commit.
            folder.forceNames();
            step.run();
        }
    }

    /**
     * Returns the log that replaces this one after a move to another log directory. It has the files of {@code copy}, and
     * this log's producers and epochs. This log does not change.
     *
     * @param copy the finished copy of this log
     * @param newFolder the copy's folder, which was renamed after the copy was closed
     */
    public RecoveredLog continuedIn(RecoveredLog copy, Path newFolder, OptionalLong cleanedOffset) {
        Path copied = copy.files().folder();
        if (copy.logEndOffset() != offsets.logEndOffset()) {
            throw new IllegalStateException(copied + " ends at offset " + copy.logEndOffset() + ", but " + folder.path()
                    + " at " + offsets.logEndOffset());
        }
        long firstOffset = copy.files().segments().getFirst().baseOffset();
        if (firstOffset > offsets.localStartOffset()) {
            throw new IllegalStateException(copied + " begins at offset " + firstOffset + ", after the start of "
                    + folder.path() + " at " + offsets.localStartOffset());
        }
        LogCheckpoint checkpoint =
                copy.checkpoint().withLogStartOffset(offsets.logStartOffset()).withCleanedOffset(cleanedOffset);
        return new RecoveredLog(
                folder.partition(),
                copy.files().movedTo(newFolder),
                checkpoint,
                offsets.logEndOffset(),
                producers,
                epochs.cache(),
                health);
    }
}
