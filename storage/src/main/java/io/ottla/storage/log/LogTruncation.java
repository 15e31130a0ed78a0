package io.ottla.storage.log;

import io.ottla.storage.Invariant;
import io.ottla.storage.disk.ShortageException;
import io.ottla.storage.retention.Retention;
import io.ottla.storage.segment.CorruptLogException;
import io.ottla.storage.segment.LogSegment;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes records from a log, at its start or at its end. Appended batches stay in memory until they are written. They
 * must be written or discarded before any call except {@link #startAt}. Used by one {@link PartitionLog}.
 */
final class LogTruncation {
    private static final Logger LOG = LoggerFactory.getLogger(LogTruncation.class);

    private final LogState log;
    private final LogFlusher flusher;

    LogTruncation(LogState log, LogFlusher flusher) {
        this.log = log;
        this.flusher = flusher;
    }

    /**
     * The number of oldest segments that retention would delete. If these are all segments, the caller must start a new
     * one before it calls {@link #deleteFirst}, or keep the last one.
     */
    int superfluousSegments(long nowMs) throws IOException {
        Retention retention = log.config.cleanup().deletes() ? log.config.retention() : Retention.FOREVER;
        int count = count(retention, nowMs);
        return count > 0 && log.health.isWatched() ? confirmed(count, retention, nowMs) : count;
    }

    /**
     * Checks the segments that would go only for their age. Followers take over the log's start, so a fault of this
     * disk would delete records on all replicas.
     */
    private int confirmed(int count, Retention retention, long nowMs) throws IOException {
        int atAnyAge = count(new Retention(-1, retention.retentionBytes()), nowMs);
        for (int i = atAnyAge; i < count; i++) {
            try {
                log.segments.get(i).confirmNewest(log.endOfSegment(i), nowMs);
            } catch (NoSuchFileException | CorruptLogException unreadable) {
                LOG.debug("The time index alone tells the age of a segment of {}", log.partition, unreadable);
            }
        }
        int expired = count(retention, nowMs);
        // Missing records may be as young as the segment after them.
        boolean endsInHole = expired > atAnyAge
                && expired < log.segments.count()
                && log.segments.get(expired).sizeBytes() > 0
                && log.health.damage().stream().anyMatch(range -> range.contains(log.endOfSegment(expired - 1) - 1));
        return endsInHole ? expired - 1 : expired;
    }

    private int count(Retention retention, long nowMs) throws IOException {
        return retention.count(
                log.segments.all(),
                new Retention.Bounds(
                        log.logStartOffset,
                        Math.min(log.highWatermark, Math.max(log.heldOffset, log.logStartOffset)),
                        log.logEndOffset),
                nowMs);
    }

    /** Deletes the {@code count} oldest segments. At least one must remain. */
    void deleteFirst(int count, long nowMs) throws IOException {
        long newStart = log.segments.get(count).baseOffset();
        if (newStart > log.logStartOffset) {
            startAt(newStart);
        }
        delete(log.segments.removeFirst(count), nowMs);
    }

    /** Moves the log's start to {@code offset}. The next retention deletes the segments before it. */
    void startAt(long offset) {
        Invariant.check(offset <= log.logEndOffset, "the log's start is never above its end", offset, log.logEndOffset);
        log.logStartOffset = offset;
        log.highWatermark = Math.max(log.highWatermark, offset);
        log.epochs.startAt(offset);
        log.health.keepWithin(offset, log.logEndOffset);
        log.producers.logStartAdvanced(offset);
    }

    /** Removes all records from {@code offset} on. */
    void truncateTo(long offset, long nowMs) throws IOException {
        Invariant.check(offset < log.logEndOffset, "a truncation lowers the log's end", offset, log.logEndOffset);
        if (offset < log.segments.first().baseOffset()) {
            restartAt(offset, nowMs);
            return;
        }
        log.changed = true;
        List<LogSegment> later = log.segments.removeFrom(log.segments.floor(offset) + 1);
        // The last segment goes first, so that a kill at any moment leaves no gap in the log.
        delete(later.reversed(), nowMs);
        log.snapshots.deleteWhere(snapshot -> snapshot > offset);
        if (!later.isEmpty()) {
            // The deletion must be on disk before the active segment is cut. Otherwise, a power failure could bring
            // back the later segments, with a gap before them.
            forceNames();
        }
        log.segments.active().truncateTo(offset);
        log.logEndOffset = offset;
        log.logStartOffset = Math.min(log.logStartOffset, offset);
        log.highWatermark = Math.min(log.highWatermark, offset);
        log.epochs.endAt(offset);
        log.health.keepWithin(log.logStartOffset, offset);
        if (!log.producers.undoFrom(offset)) {
            new ProducerReplay(log.producers, log.snapshots)
                    .rebuild(log.segments.all(), log.logStartOffset, offset, nowMs);
        }
        flusher.noteTruncated(offset);
        log.producers.highWatermarkAdvanced(log.highWatermark);
    }

    /** Removes the last segment if the log ends where it begins. A crash in a cut would leave a gap before it. */
    void dropEmptyEnd(long nowMs) throws IOException {
        if (log.segments.count() > 1 && log.segments.active().baseOffset() == log.logEndOffset) {
            delete(log.segments.removeFrom(log.segments.count() - 1), nowMs);
        }
    }

    /** Removes what a failed write has left in the files. Rebuilds the producer state without the unwritten batches. */
    void takeBackUnwritten(long nowMs) throws IOException {
        log.changed = true;
        if (log.segments.active().baseOffset() > log.logEndOffset) {
            // This segment was created for a replicated batch after a gap, and the batch could not be written.
            delete(log.segments.removeFrom(log.segments.count() - 1), nowMs);
        }
        log.segments.active().cutAfter(log.logEndOffset);
        // Keeps an epoch that begins at the log's end. Its leader may have appended nothing yet.
        log.epochs.endAt(log.logEndOffset + 1);
        new ProducerReplay(log.producers, log.snapshots)
                .rebuild(log.segments.all(), log.logStartOffset, log.logEndOffset, nowMs);
        log.producers.highWatermarkAdvanced(log.highWatermark);
    }

    /** Removes all records. The next one gets {@code offset}. */
    void restartAt(long offset, long nowMs) throws IOException {
        log.changed = true;
        List<LogSegment> all = log.segments.removeFrom(0);
        delete(all.reversed(), nowMs);
        log.segments.add(LogSegment.create(log.environment.files(), log.folder, offset, nowMs, log.drawJitterMs()));
        forceNames();
        log.logStartOffset = offset;
        log.logEndOffset = offset;
        log.highWatermark = offset;
        log.epochs.clear();
        log.health.keepWithin(offset, offset);
        log.snapshots.deleteWhere(snapshot -> true);
        log.producers.clear(offset);
        flusher.noteRestarted(offset);
        writeEmptySnapshot(offset);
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
        SegmentList.drop(log);
        List<Path> files = new ArrayList<>();
        for (LogSegment segment : segments) {
            files.addAll(segment.markDeleted());
            files.addAll(log.snapshots.markDeleted(segment.baseOffset()));
        }
        log.noteNamesChanged();
        log.environment.deletions().add(log.logDir(), files, nowMs, log.config.fileDeleteDelayMs());
    }
}
