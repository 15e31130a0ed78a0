package io.ottla.storage.log.flush;

import io.ottla.storage.disk.FileSteps;
import io.ottla.storage.log.state.LogOffsets;
import io.ottla.storage.log.state.LogState;
import io.ottla.storage.log.state.Segments;
import io.ottla.storage.log.state.Unflushed;
import io.ottla.storage.segment.AwaitedSegment;
import io.ottla.storage.segment.LogSegment;
import io.ottla.storage.segment.PinnedFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Tracks up to which offset a log is on disk, and creates each {@link FlushTask}. Belongs to the log's thread. */
public final class LogFlusher {
    /** A flush keeps the files of all its segments open. So a log with more unflushed segments is flushed in steps. */
    private static final int STEP_SEGMENTS_MAX = 64;

    /** A segment has up to four files, and a thread runs up to 16 flushes. Together they must fit its budget. */
    private static final int FILES_PER_STEP_SEGMENT = 4 * 16;

    private final LogState log;
    private final Segments segments;
    private final LogOffsets offsets;

    private long decidedOffset;
    /** After a flush of all closed segments, {@link #decidedOffset} is at least this. */
    private long decidedWhenRolled;

    /** A flush is due while the recovery point is below this offset. */
    private long demandedOffset;

    /** Acknowledgements wait while the recovery point is below this offset. It may lie among the staged records. */
    private long awaitedOffset;

    private long lastFlushMs;
    private long runningDecidedOffset;
    /** Null between flushes. */
    private FlushTask running;

    private boolean rolled;

    /** Null until the log uses its data folder's journal. */
    private JournaledEnd journaled;

    public LogFlusher(LogState log, long openedMs) {
        this.log = log;
        this.segments = log.segments();
        this.offsets = log.offsets();
        this.lastFlushMs = openedMs;
        this.decidedOffset = decidedAsOf(offsets.recoveryPoint());
        this.decidedWhenRolled = decidedOffset;
    }

    /** All records below this offset are on disk, with the markers that end their transactions. */
    public long decidedOffset() {
        return decidedOffset;
    }

    private long decidedAsOf(long endOffset) {
        return Math.min(
                endOffset, log.producers().firstUndecidedOffset(endOffset).orElse(endOffset));
    }

    /** After a flush up to {@code upToOffset}, {@link #decidedOffset} is at least the returned offset. */
    private long decidedBefore(long upToOffset) {
        if (upToOffset == offsets.logEndOffset()) {
            return decidedAsOf(upToOffset);
        }
        return upToOffset >= segments.active().baseOffset() ? decidedWhenRolled : decidedOffset;
    }

    public boolean isRunning() {
        return running != null;
    }

    /**
     * Tells if the next recovery could begin at {@code offset} or later. Recovery would then not check the indexes of
     * the segment that ends at {@code offset}. So the caller must force these indexes to disk.
     */
    public boolean mayRecoverFrom(long offset) {
        return offsets.recoveryPoint() >= offset || (isRunning() && running.upToOffset() >= offset);
    }

    /** Notes that a segment was closed. The next flush includes it and the new segment's producer snapshot. */
    public void noteRolled(Path snapshot) {
        rolled = true;
        decidedWhenRolled = decidedAsOf(offsets.logEndOffset());
        log.unflushed().noteSnapshot(snapshot);
    }

    /** Notes that the log was truncated or restarted. The log's offsets and its producer state must be up to date. */
    public void noteTruncated() {
        long endOffset = offsets.logEndOffset();
        decidedOffset = Math.min(decidedOffset, decidedAsOf(endOffset));
        decidedWhenRolled = decidedOffset;
        demandedOffset = Math.min(demandedOffset, endOffset);
        awaitedOffset = Math.min(awaitedOffset, offsets.recoveryPoint());
    }

    void demand(long offset) {
        demandedOffset = Math.max(demandedOffset, offset);
    }

    void await(long offset) {
        awaitedOffset = Math.max(awaitedOffset, offset);
    }

    boolean isOwed() {
        return offsets.recoveryPoint() < awaitedOffset;
    }

    boolean isAwaited() {
        return isOwed() || log.config().flushes().isAwaited();
    }

    private int stepSegments() {
        return Math.clamp(log.environment().files().budget().filesMax() / FILES_PER_STEP_SEGMENT, 1, STEP_SEGMENTS_MAX);
    }

    /** Begins a flush if the settings or a caller ask for one, or if a segment was closed. */
    Optional<FlushTask> due(long nowMs) throws IOException {
        if (offsets.recoveryPoint() >= offsets.logEndOffset()) {
            lastFlushMs = nowMs;
            return Optional.empty();
        }
        int stepEnd = Math.max(0, segments.floor(offsets.recoveryPoint())) + stepSegments();
        if (stepEnd < segments.count() - 1) {
            rolled = true;
            return begin(segments.get(stepEnd).baseOffset());
        }
        // The clock may have been set back since the last flush.
        lastFlushMs = Math.min(lastFlushMs, nowMs);
        boolean enough = offsets.logEndOffset() - offsets.recoveryPoint()
                >= log.config().flushes().messages();
        boolean overdue = nowMs - lastFlushMs >= log.config().flushes().ms();
        if (enough || overdue || offsets.recoveryPoint() < demandedOffset || isOwed()) {
            Optional<FlushTask> begun = begin(offsets.logEndOffset());
            lastFlushMs = nowMs;
            return begun;
        }
        // Uploads and compactions wait for the flush, also of segments that were closed before a kill.
        return rolled
                        || log.config().tier().isEnabled()
                        || log.config().cleanup().compacts()
                ? begin(segments.active().baseOffset())
                : Optional.empty();
    }

    /**
     * Begins a flush of the records below {@code wantedOffset}. Empty when another flush is running, or when the records
     * are on disk. The index files of the active segment are left out, since recovery rebuilds them.
     */
    public Optional<FlushTask> begin(long wantedOffset) throws IOException {
        // After a gap, the active segment begins above the log's end until its first batch is written.
        long upToOffset = Math.min(wantedOffset, offsets.logEndOffset());
        if (isRunning() || upToOffset <= offsets.recoveryPoint()) {
            return Optional.empty();
        }
        return Optional.of(begin(upToOffset, segments.active()));
    }

    /**
     * Begins the flush of a clean close, which includes the index files of the active segment.
     *
     * @param folderToo whether to force the data folder, too, so that a power failure cannot remove the partition's
     *     folder
     */
    public FlushTask beginLast(boolean folderToo) throws IOException {
        if (isRunning()) {
            throw new IllegalStateException("another flush of " + log.folder().partition() + " is running");
        }
        log.unflushed().noteNamesChanged();
        if (!folderToo) {
            log.unflushed().leaveFolderToOwner();
        }
        return begin(offsets.logEndOffset(), null);
    }

    private FlushTask begin(long upToOffset, LogSegment growing) throws IOException {
        List<PinnedFile> files = new ArrayList<>();
        try {
            int first = Math.max(0, segments.floor(offsets.recoveryPoint()));
            for (int i = first; i < segments.count() && isBefore(upToOffset, i, growing); i++) {
                LogSegment segment = segments.get(i);
                files.add(segment.pinLog());
                if (isAwaited()) {
                    new AwaitedSegment(segment).beginFlush();
                }
                if (segment != growing) {
                    segment.pinIndexes(files);
                }
            }
        } catch (IOException refused) {
            files.forEach(PinnedFile::unpin);
            segments.all().forEach(LogSegment::noteIndexesUnforced);
            throw refused;
        }
        Unflushed.Changes changes = log.unflushed().take();
        rolled = rolled && upToOffset < segments.active().baseOffset();
        runningDecidedOffset = decidedBefore(upToOffset);
        FlushTask task = new FlushTask(log.folder().disk(), changes, files, upToOffset, offsets.truncations());
        running = task;
        offerJournal(task, growing != null && upToOffset == offsets.logEndOffset() && isAwaited());
        return task;
    }

    private void offerJournal(FlushTask task, boolean isAwaited) {
        if (journaled == null && isAwaited) {
            log.environment()
                    .journalOf(log.folder().logDir())
                    .filter(journal -> journal.serves(log.folder().partition()))
                    .ifPresent(journal -> journaled = new JournaledEnd(
                            log.folder(), segments, log.environment().random(), journal));
        }
        if (journaled != null) {
            task.useJournal(journaled, isAwaited);
        }
    }

    /**
     * Call this before a segment up to this base offset is cut or replaced. After a crash, the journal would otherwise
     * write the old records over the new ones.
     */
    public void leaveJournal(long baseOffset) throws IOException {
        leaveJournal(baseOffset, FileSteps.AT_ONCE);
    }

    /** Like {@link #leaveJournal(long)}, as one of these steps. */
    public void leaveJournal(long baseOffset, FileSteps steps) throws IOException {
        if (journaled != null) {
            journaled.leave(baseOffset, steps);
        }
    }

    /**
     * Tells if a flush up to {@code upToOffset} includes the segment at {@code index}.
     *
     * @param growing the active segment; null for the flush of a clean close, which includes every segment
     */
    private boolean isBefore(long upToOffset, int index, LogSegment growing) {
        return growing == null || segments.get(index).baseOffset() < upToOffset;
    }

    /** Ends a flush that has run. If it was postponed, the next flush repeats it. */
    public void complete(FlushTask task) {
        if (!task.equals(running)) {
            // It is a flush of the log that this one has replaced, in a move between data folders.
            return;
        }
        running = null;
        if (journaled != null) {
            task.reportTo(journaled);
        }
        if (task.isPostponed()) {
            log.unflushed().putBack(task.changes());
            rolled = true;
        }
        // After a truncation, the offsets of an earlier flush may belong to new records, which it has not forced.
        if (task.isDone() && task.generation() == offsets.truncations()) {
            offsets.noteFlushed(task.upToOffset());
            decidedOffset = Math.max(decidedOffset, runningDecidedOffset);
        }
    }
}
