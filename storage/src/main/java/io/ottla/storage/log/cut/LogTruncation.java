package io.ottla.storage.log.cut;

import io.ottla.storage.Invariant;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.FileSteps;
import io.ottla.storage.disk.OutOfFilesException;
import io.ottla.storage.disk.ShortageException;
import io.ottla.storage.log.LeaderEpochCheckpoint;
import io.ottla.storage.log.LogPast;
import io.ottla.storage.log.flush.LogFlusher;
import io.ottla.storage.log.state.LogGuard;
import io.ottla.storage.log.state.LogOffsets;
import io.ottla.storage.log.state.LogState;
import io.ottla.storage.log.state.Mark;
import io.ottla.storage.log.state.ProducerReplay;
import io.ottla.storage.log.state.ReplayTask;
import io.ottla.storage.log.state.Segments;
import io.ottla.storage.log.state.TruncationSteps;
import io.ottla.storage.segment.LogSegment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Removes records from a log, at its start or at its end. Appended batches stay in memory until they are written. They
 * must be written or discarded before any call except {@link #startAt}. A truncation changes the log in memory, and leaves
 * the files to its {@link TruncationSteps}. Used by one {@code PartitionLog}.
 */
public final class LogTruncation implements LogGuard.Undo {

    private final LogState log;
    private final Segments segments;
    private final LogOffsets offsets;
    private final LogFlusher flusher;

    public LogTruncation(LogState log, LogFlusher flusher) {
        this.log = log;
        this.segments = log.segments();
        this.offsets = log.offsets();
        this.flusher = flusher;
    }

    /** Deletes the {@code count} oldest segments, and leaves the log's start alone. At least one must remain. */
    void deleteFirst(int count, long nowMs) throws IOException {
        log.markFiles().markStart();
        delete(segments.removeFirst(count), nowMs);
        log.health().keepWithin(offsets.localStartOffset(), offsets.logEndOffset());
    }

    /** Like {@link #deleteFirst}, but the records stay on disk. */
    void binFirst(int count, Binning binning, long nowMs) throws IOException {
        List<LogSegment> removed = segments.removeFirst(count);
        log.unflushed().noteLogChanged();
        log.segmentList().beforeDeletion();
        binning.keep(removed, nowMs);
        markDeleted(removed, nowMs);
        log.health().keepWithin(offsets.localStartOffset(), offsets.logEndOffset());
    }

    /** Moves the log's start forward to {@code offset}. The next retention deletes the segments before it. */
    public void startAt(long offset) {
        if (offset <= offsets.logStartOffset()) {
            return;
        }
        offsets.advanceStartTo(offset);
        log.epochs().startAt(offset);
        log.health().keepWithin(offset, offsets.logEndOffset());
        log.producers().logStartAdvanced(offset);
    }

    /** Removes all records from {@code offset} on. */
    public void truncateTo(long offset, Optional<ReplayTask> replay, long nowMs) throws IOException {
        Invariant.check(
                offset < offsets.logEndOffset(), "a truncation lowers the log's end", offset, offsets.logEndOffset());
        if (offset < segments.first().baseOffset()) {
            // A tiered log keeps its start. As a leader, it would otherwise delete the records before the offset.
            restartAt(Math.min(offset, offsets.logStartOffset()), nowMs);
            return;
        }
        TruncationSteps steps = log.status().truncationSteps(nowMs);
        leaveJournal(steps);
        log.unflushed().noteLogChanged();
        List<LogSegment> later = segments.removeFrom(segments.floor(offset) + 1);
        if (!later.isEmpty()) {
            steps.change(log.segmentList()::listEnd);
            log.segmentList().forceIn(steps);
            deleteUnlisted(later, steps);
        }
        steps.change(() -> log.snapshots().deleteAfter(offset));
        if (!later.isEmpty()) {
            // The deletion must be on disk before the active segment is cut. Otherwise, a power failure could bring
            // back the later segments, with a gap before them.
            forceNames(steps);
        }
        if (segments.active().sizeBytes() > 0) {
            segments.active().truncateTo(offset, steps);
        }
        offsets.truncateTo(offset);
        log.epochs().endAt(offset);
        steps.change(log.health().keepWithinAndReportLater(offsets.logStartOffset(), offset)::run);
        if (!log.producers().undoFrom(offset)) {
            rebuildProducers(replay, nowMs);
        }
        flusher.noteTruncated();
        if (offset == offsets.logStartOffset()) {
            steps.change(() -> log.markFiles().store(Mark.GAP_SOURCE));
        }
        log.producers().highWatermarkAdvanced(offsets.highWatermark());
    }

    /** Comes before each removal of records from the log's end. */
    void leaveJournal(FileSteps steps) throws IOException {
        flusher.leaveJournal(Long.MAX_VALUE, steps);
    }

    /** Removes the last segment if the log ends where it begins. A crash in a cut would leave a gap before it. */
    void dropEmptyEnd(TruncationSteps steps) throws IOException {
        if (segments.count() > 1 && segments.active().baseOffset() == offsets.logEndOffset()) {
            List<LogSegment> empty = segments.removeFrom(segments.count() - 1);
            // A later step would also take the other removed segments off the list, before their records are kept.
            log.segmentList().listEnd();
            log.segmentList().forceIn(steps);
            deleteUnlisted(empty, steps);
        }
    }

    @Override
    public void takeBackUnwritten(long nowMs) throws IOException {
        try {
            // The cut forces the segment, and the journal must learn if that fails.
            leaveJournal(FileSteps.AT_ONCE);
        } catch (OutOfFilesException passing) {
            // The mark can stay, since no entry has the bytes to cut.
        }
        log.unflushed().noteLogChanged();
        if (segments.active().baseOffset() > offsets.logEndOffset()) {
            // This segment was created for a replicated batch after a gap, and the batch could not be written.
            delete(segments.removeFrom(segments.count() - 1), nowMs);
        }
        segments.active().cutAfter(offsets.logEndOffset());
        // Keeps an epoch that begins at the log's end. Its leader may have appended nothing yet.
        log.epochs().endAt(offsets.logEndOffset() + 1);
        // A shortage may have interrupted an earlier rebuild.
        if (log.producers().endOffset() <= offsets.logEndOffset()
                || !log.producers().undoFrom(offsets.logEndOffset())) {
            rebuildProducers(Optional.empty(), nowMs);
        }
        log.producers().highWatermarkAdvanced(offsets.highWatermark());
    }

    private void rebuildProducers(Optional<ReplayTask> replay, long nowMs) throws IOException {
        if (replay.isEmpty() || !replay.get().restoreIn(log)) {
            new ProducerReplay(log.producers(), log.snapshots(), log.health())
                    .rebuild(segments, offsets.logStartOffset(), offsets.logEndOffset(), nowMs);
        }
        // The replay may begin before the log's start.
        log.health().keepWithin(offsets.logStartOffset(), offsets.logEndOffset());
        log.health().noteProducersRebuilt();
    }

    /** Removes all records. The next one gets {@code offset}. */
    void restartAt(long offset, long nowMs) throws IOException {
        TruncationSteps steps = log.status().truncationSteps(nowMs);
        removeAll(offset, steps);
        beginAt(offset, offset, steps);
        steps.change(() -> log.snapshots().deleteWhere(snapshot -> true));
        steps.change(() -> writeEmptySnapshot(offset));
    }

    /** Writes the files for {@link #continueAfter}. After a shortage, the log is as it was. */
    void prepare(LogPast past, long nowMs) throws IOException {
        Invariant.check(!flusher.isRunning(), "no flush writes older epochs over those of the past");
        Disk disk = log.folder().disk();
        try {
            AtomicFile.prepareUnforced(
                    disk,
                    log.folder().resolve(LeaderEpochCheckpoint.FILE_NAME),
                    file -> file.write(0, LeaderEpochCheckpoint.encode(past.epochs())));
            AtomicFile.prepareUnforced(disk, log.snapshots().path(past.endOffset()), past.producers()::writeTo);
        } catch (ShortageException shortage) {
            log.folder().noteShortage(shortage, nowMs);
            throw shortage;
        }
    }

    /**
     * Removes all records, and goes on after {@code past}. The new segment comes last. A crash before it leaves the first
     * of the old records, or an empty log at the old start.
     */
    void continueAfter(LogPast past, long nowMs) throws IOException {
        TruncationSteps steps = log.status().truncationSteps(nowMs);
        Disk disk = log.folder().disk();
        Path epochFile = log.folder().resolve(LeaderEpochCheckpoint.FILE_NAME);
        Path snapshotFile = log.snapshots().path(past.endOffset());
        steps.sync(() -> {
            AtomicFile.forcePrepared(disk, epochFile);
            AtomicFile.forcePrepared(disk, snapshotFile);
        });
        removeAll(past.logStartOffset(), steps);
        steps.change(() -> log.snapshots().deleteWhere(snapshot -> true));
        log.snapshots().commit(past.endOffset(), steps);
        AtomicFile.commit(disk, epochFile, steps);
        log.epochs().prepend(past.epochs());
        log.producers().restore(past.producers(), past.endOffset());
        beginAt(past.logStartOffset(), past.endOffset(), steps);
    }

    private void removeAll(long logStartOffset, TruncationSteps steps) throws IOException {
        leaveJournal(steps);
        log.unflushed().noteLogChanged();
        steps.change(log.segmentList()::delete);
        deleteUnlisted(segments.removeFrom(0), steps);
        // The mark of an empty log is for the batch that comes next.
        if (offsets.logStartOffset() < offsets.logEndOffset()) {
            steps.change(() -> log.markFiles().store(Mark.GAP_SOURCE));
        }
        log.epochs().clear();
        log.producers().clear(logStartOffset);
        steps.change(log.markFiles()::markStart);
    }

    /** Gives a log without segments an empty one at {@code offset}. */
    private void beginAt(long logStartOffset, long offset, TruncationSteps steps) {
        LogSegment first = log.newSegment(offset, steps.nowMs());
        segments.add(first);
        steps.change(() -> {
            // A reader may have opened the file of a removed segment with the same name.
            first.close();
            log.withRoom(first::createFiles);
            log.segmentList().listEnd();
        });
        log.segmentList().forceIn(steps);
        forceNames(steps);
        offsets.restart(logStartOffset, offset);
        steps.change(log.health().keepWithinAndReportLater(offset, offset)::run);
        flusher.noteTruncated();
    }

    /**
     * Writes a snapshot without producers. If the disk is full, deletes the file instead. A recovery without a snapshot
     * also begins without producers.
     */
    private void writeEmptySnapshot(long offset) throws IOException {
        try {
            log.snapshots().write(offset, log.producers().snapshot());
        } catch (ShortageException shortage) {
            log.folder().disk().delete(log.snapshots().path(offset));
        }
    }

    void forceNames(TruncationSteps steps) {
        steps.sync(log.folder()::forceNames);
    }

    /** The last segment goes first, so that a kill at any moment leaves no gap in the log. */
    private void deleteUnlisted(List<LogSegment> removed, TruncationSteps steps) {
        steps.noteRemoved(removed);
        steps.change(() -> markDeleted(removed.reversed(), steps.nowMs()));
    }

    private void delete(List<LogSegment> removed, long nowMs) throws IOException {
        if (removed.isEmpty()) {
            return;
        }
        log.unflushed().noteLogChanged();
        log.segmentList().beforeDeletion();
        markDeleted(removed, nowMs);
    }

    private void markDeleted(List<LogSegment> removed, long nowMs) throws IOException {
        List<Path> files = new ArrayList<>();
        for (LogSegment segment : removed) {
            files.addAll(segment.markDeleted());
            files.addAll(log.snapshots().markDeleted(segment.baseOffset()));
        }
        log.unflushed().noteNamesChanged();
        log.folder().deleteLater(files, nowMs, log.config().fileDeleteDelayMs());
    }
}
