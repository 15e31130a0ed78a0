package io.ottla.storage.log.cut;

import io.ottla.storage.Invariant;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.OutOfFilesException;
import io.ottla.storage.disk.ShortageException;
import io.ottla.storage.log.LeaderEpochCheckpoint;
import io.ottla.storage.log.LogPast;
import io.ottla.storage.log.flush.LogFlusher;
import io.ottla.storage.log.state.LogGuard;
import io.ottla.storage.log.state.LogState;
import io.ottla.storage.log.state.Mark;
import io.ottla.storage.log.state.ProducerReplay;
import io.ottla.storage.log.state.ReplayTask;
import io.ottla.storage.segment.LogSegment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Removes records from a log, at its start or at its end. Appended batches stay in memory until they are written. They
 * must be written or discarded before any call except {@link #startAt}. Used by one {@code PartitionLog}.
 */
public final class LogTruncation implements LogGuard.Undo {

    private final LogState log;
    private final LogFlusher flusher;

    public LogTruncation(LogState log, LogFlusher flusher) {
        this.log = log;
        this.flusher = flusher;
    }

    /** Deletes the {@code count} oldest segments, and leaves the log's start alone. At least one must remain. */
    void deleteFirst(int count, long nowMs) throws IOException {
        log.markFiles.markStart();
        delete(log.segments.removeFirst(count), nowMs);
        log.health.keepWithin(log.localStartOffset(), log.logEndOffset());
    }

    /** Moves the log's start forward to {@code offset}. The next retention deletes the segments before it. */
    public void startAt(long offset) {
        if (offset <= log.logStartOffset()) {
            return;
        }
        Invariant.check(
                offset <= log.logEndOffset(), "the log's start is never above its end", offset, log.logEndOffset());
        log.advanceStartTo(offset);
        log.epochs.startAt(offset);
        log.health.keepWithin(offset, log.logEndOffset());
        log.producers.logStartAdvanced(offset);
    }

    /** Removes all records from {@code offset} on. */
    public void truncateTo(long offset, Optional<ReplayTask> replay, long nowMs) throws IOException {
        Invariant.check(offset < log.logEndOffset(), "a truncation lowers the log's end", offset, log.logEndOffset());
        if (offset < log.segments.first().baseOffset()) {
            // A tiered log keeps its start. As a leader, it would otherwise delete the records before the offset.
            restartAt(Math.min(offset, log.logStartOffset()), nowMs);
            return;
        }
        leaveJournal();
        log.noteChanged();
        List<LogSegment> later = log.segments.removeFrom(log.segments.floor(offset) + 1);
        // The last segment goes first, so that a kill at any moment leaves no gap in the log.
        delete(later.reversed(), nowMs);
        log.snapshots.deleteAfter(offset);
        if (!later.isEmpty()) {
            // The deletion must be on disk before the active segment is cut. Otherwise, a power failure could bring
            // back the later segments, with a gap before them.
            forceNames();
        }
        log.segments.active().truncateTo(offset);
        log.noteTruncated(offset);
        log.epochs.endAt(offset);
        log.health.keepWithin(log.logStartOffset(), offset);
        if (!log.producers.undoFrom(offset)) {
            rebuildProducers(replay, nowMs);
        }
        flusher.noteTruncated(offset);
        if (offset == log.logStartOffset()) {
            log.markFiles.store(Mark.GAP_SOURCE);
        }
        log.producers.highWatermarkAdvanced(log.highWatermark());
    }

    /** Comes before each removal of records from the log's end. */
    void leaveJournal() throws IOException {
        flusher.leaveJournal(Long.MAX_VALUE);
    }

    /** Removes the last segment if the log ends where it begins. A crash in a cut would leave a gap before it. */
    void dropEmptyEnd(long nowMs) throws IOException {
        if (log.segments.count() > 1 && log.segments.active().baseOffset() == log.logEndOffset()) {
            delete(log.segments.removeFrom(log.segments.count() - 1), nowMs);
        }
    }

    @Override
    public void takeBackUnwritten(long nowMs) throws IOException {
        try {
            // The cut forces the segment, and the journal must learn if that fails.
            leaveJournal();
        } catch (OutOfFilesException passing) {
            // The mark can stay, since no entry has the bytes to cut.
        }
        log.noteChanged();
        if (log.segments.active().baseOffset() > log.logEndOffset()) {
            // This segment was created for a replicated batch after a gap, and the batch could not be written.
            delete(log.segments.removeFrom(log.segments.count() - 1), nowMs);
        }
        log.segments.active().cutAfter(log.logEndOffset());
        // Keeps an epoch that begins at the log's end. Its leader may have appended nothing yet.
        log.epochs.endAt(log.logEndOffset() + 1);
        // A shortage may have interrupted an earlier rebuild.
        if (log.producers.endOffset() <= log.logEndOffset() || !log.producers.undoFrom(log.logEndOffset())) {
            rebuildProducers(Optional.empty(), nowMs);
        }
        log.producers.highWatermarkAdvanced(log.highWatermark());
    }

    private void rebuildProducers(Optional<ReplayTask> replay, long nowMs) throws IOException {
        if (replay.isEmpty() || !replay.get().restoreIn(log)) {
            new ProducerReplay(log.producers, log.snapshots, log.health)
                    .rebuild(log.segments, log.logStartOffset(), log.logEndOffset(), nowMs);
        }
        // The replay may begin before the log's start.
        log.health.keepWithin(log.logStartOffset(), log.logEndOffset());
        log.health.noteProducersRebuilt();
    }

    /** Removes all records. The next one gets {@code offset}. */
    void restartAt(long offset, long nowMs) throws IOException {
        removeAll(offset, nowMs);
        beginAt(offset, nowMs);
        log.snapshots.deleteWhere(snapshot -> true);
        writeEmptySnapshot(offset);
    }

    /** Writes the files for {@link #continueAfter}. After a shortage, the log is as it was. */
    void prepare(LogPast past, long nowMs) throws IOException {
        Invariant.check(!flusher.isRunning(), "no flush writes older epochs over those of the past");
        Disk disk = log.environment.disk();
        try {
            AtomicFile.prepare(
                    disk,
                    log.folder.resolve(LeaderEpochCheckpoint.FILE_NAME),
                    LeaderEpochCheckpoint.encode(past.epochs()));
            AtomicFile.prepareBy(disk, log.snapshots.path(past.endOffset()), past.producers()::writeTo);
        } catch (ShortageException shortage) {
            log.noteShortage(shortage, nowMs);
            throw shortage;
        }
    }

    /**
     * Removes all records, and goes on after {@code past}. The new segment comes last. A crash before it leaves the first
     * of the old records, or an empty log at the old start.
     */
    void continueAfter(LogPast past, long nowMs) throws IOException {
        removeAll(past.logStartOffset(), nowMs);
        log.snapshots.deleteWhere(snapshot -> true);
        log.snapshots.commit(past.endOffset());
        AtomicFile.commit(log.environment.disk(), log.folder.resolve(LeaderEpochCheckpoint.FILE_NAME));
        log.epochs.prepend(past.epochs());
        log.producers.restore(past.producers(), past.endOffset());
        beginAt(past.endOffset(), nowMs);
    }

    private void removeAll(long logStartOffset, long nowMs) throws IOException {
        leaveJournal();
        log.noteChanged();
        delete(log.segments.removeFrom(0).reversed(), nowMs);
        // The mark of an empty log is for the batch that comes next.
        if (log.logStartOffset() < log.logEndOffset()) {
            log.markFiles.store(Mark.GAP_SOURCE);
        }
        log.noteEmptied(logStartOffset);
        log.epochs.clear();
        log.producers.clear(logStartOffset);
        log.markFiles.markStart();
    }

    private void beginAt(long offset, long nowMs) throws IOException {
        LogSegment first =
                LogSegment.withoutFiles(log.environment.files(), log.folder, offset, nowMs, log.drawJitterMs());
        log.withRoom(first::createFiles);
        log.segments.add(first);
        log.segmentList.force();
        forceNames();
        log.noteRestarted(offset);
        log.health.keepWithin(offset, offset);
        flusher.noteRestarted(offset);
    }

    /**
     * Writes a snapshot without producers. If the disk is full, deletes the file instead. A recovery without a snapshot
     * also begins without producers.
     */
    private void writeEmptySnapshot(long offset) throws IOException {
        try {
            log.snapshots.write(offset, log.producers.snapshot());
        } catch (ShortageException shortage) {
            log.environment.disk().delete(log.snapshots.path(offset));
        }
    }

    private void forceNames() throws IOException {
        log.environment.disk().forceDirectory(log.folder);
    }

    private void delete(List<LogSegment> segments, long nowMs) throws IOException {
        if (segments.isEmpty()) {
            return;
        }
        log.noteChanged();
        log.segmentList.beforeDeletion();
        List<Path> files = new ArrayList<>();
        for (LogSegment segment : segments) {
            files.addAll(segment.markDeleted());
            files.addAll(log.snapshots.markDeleted(segment.baseOffset()));
        }
        log.noteNamesChanged();
        log.environment.deletions().add(log.logDir(), files, nowMs, log.config().fileDeleteDelayMs());
    }
}
