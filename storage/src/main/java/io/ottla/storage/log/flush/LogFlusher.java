package io.ottla.storage.log.flush;

import io.ottla.storage.Invariant;
import io.ottla.storage.disk.FileSteps;
import io.ottla.storage.log.PartitionMetadataFile;
import io.ottla.storage.log.state.LogState;
import io.ottla.storage.segment.AwaitedSegment;
import io.ottla.storage.segment.LogSegment;
import io.ottla.storage.segment.PinnedFile;
import io.ottla.storage.segment.SegmentFileName;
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
    /** All idle logs share one empty list. */
    private List<Path> unflushedFiles = List.of();

    private long recoveryPoint;
    private long decidedOffset;
    /** After a flush of all closed segments, {@link #decidedOffset} is at least this. */
    private long decidedWhenRolled;

    /** A flush is due while the recovery point is below this offset. */
    private long demandedOffset;

    /** Acknowledgements wait while the recovery point is below this offset. It may lie among the staged records. */
    private long awaitedOffset;

    private long lastFlushMs;
    private long generation;
    private long runningDecidedOffset;
    /** Null between flushes. */
    private FlushTask running;

    private boolean rolled;
    /** True if the file with the topic's id may not be on disk yet. */
    private boolean metadataUnflushed;

    /** Null until the log uses its data folder's journal. */
    private JournaledEnd journaled;

    public LogFlusher(LogState log, long recoveryPoint, long openedMs) {
        log.checkOffsets(recoveryPoint);
        this.log = log;
        this.recoveryPoint = recoveryPoint;
        this.lastFlushMs = openedMs;
        this.decidedOffset = decidedAsOf(recoveryPoint);
        this.decidedWhenRolled = decidedOffset;
        this.metadataUnflushed = log.changed();
    }

    public long recoveryPoint() {
        return recoveryPoint;
    }

    /** All records below this offset are on disk, with the markers that end their transactions. */
    public long decidedOffset() {
        return decidedOffset;
    }

    private long decidedAsOf(long endOffset) {
        return Math.min(endOffset, log.producers.firstUndecidedOffset(endOffset).orElse(endOffset));
    }

    /** After a flush up to {@code upToOffset}, {@link #decidedOffset} is at least the returned offset. */
    private long decidedBefore(long upToOffset) {
        if (upToOffset == log.logEndOffset()) {
            return decidedAsOf(upToOffset);
        }
        return upToOffset >= log.segments.active().baseOffset() ? decidedWhenRolled : decidedOffset;
    }

    public boolean isRunning() {
        return running != null;
    }

    /** The number of times that records were removed from the log's end. */
    public long truncations() {
        return generation;
    }

    /**
     * Tells if the next recovery could begin at {@code offset} or later. Recovery would then not check the indexes of
     * the segment that ends at {@code offset}. So the caller must force these indexes to disk.
     */
    public boolean mayRecoverFrom(long offset) {
        return recoveryPoint >= offset || (isRunning() && running.upToOffset() >= offset);
    }

    /** Notes that a segment was closed. The next flush includes it and the new segment's producer snapshot. */
    public void noteRolled(Path snapshot) {
        rolled = true;
        decidedWhenRolled = decidedAsOf(log.logEndOffset());
        noteSnapshot(snapshot);
    }

    /** Includes a producer snapshot in the next flush. */
    public void noteSnapshot(Path snapshot) {
        noteUnflushed(List.of(snapshot));
    }

    private void noteUnflushed(List<Path> files) {
        if (unflushedFiles.isEmpty()) {
            unflushedFiles = new ArrayList<>();
        }
        unflushedFiles.addAll(files);
    }

    /**
     * Notes that the log was truncated to {@code endOffset}. The producer state must be rebuilt already. A running
     * flush may include removed records, so its result is ignored.
     */
    public void noteTruncated(long endOffset) {
        recoveryPoint = Math.min(recoveryPoint, endOffset);
        decidedOffset = Math.min(decidedOffset, decidedAsOf(endOffset));
        decidedWhenRolled = decidedOffset;
        demandedOffset = Math.min(demandedOffset, endOffset);
        awaitedOffset = Math.min(awaitedOffset, recoveryPoint);
        generation++;
        log.checkOffsets(recoveryPoint);
    }

    /**
     * Notes that all records were removed and the old files are durably deleted. The log goes on at
     * {@code startOffset}.
     */
    public void noteRestarted(long startOffset) {
        recoveryPoint = startOffset;
        noteTruncated(startOffset);
    }

    void demand(long offset) {
        demandedOffset = Math.max(demandedOffset, offset);
    }

    void await(long offset) {
        awaitedOffset = Math.max(awaitedOffset, offset);
    }

    boolean isOwed() {
        return recoveryPoint < awaitedOffset;
    }

    boolean isAwaited() {
        return isOwed() || log.config().flushes().isAwaited();
    }

    private int stepSegments() {
        return Math.clamp(log.environment.files().budget().filesMax() / FILES_PER_STEP_SEGMENT, 1, STEP_SEGMENTS_MAX);
    }

    /** Begins a flush if the settings or a caller ask for one, or if a segment was closed. */
    Optional<FlushTask> due(long nowMs) throws IOException {
        if (recoveryPoint >= log.logEndOffset()) {
            lastFlushMs = nowMs;
            return Optional.empty();
        }
        int stepEnd = Math.max(0, log.segments.floor(recoveryPoint)) + stepSegments();
        if (stepEnd < log.segments.count() - 1) {
            rolled = true;
            return begin(log.segments.get(stepEnd).baseOffset());
        }
        // The clock may have been set back since the last flush.
        lastFlushMs = Math.min(lastFlushMs, nowMs);
        boolean enough =
                log.logEndOffset() - recoveryPoint >= log.config().flushes().messages();
        boolean overdue = nowMs - lastFlushMs >= log.config().flushes().ms();
        if (enough || overdue || recoveryPoint < demandedOffset || isOwed()) {
            Optional<FlushTask> begun = begin(log.logEndOffset());
            lastFlushMs = nowMs;
            return begun;
        }
        // Uploads and compactions wait for the flush, also of segments that were closed before a kill.
        return rolled
                        || log.config().tier().isEnabled()
                        || log.config().cleanup().compacts()
                ? begin(log.segments.active().baseOffset())
                : Optional.empty();
    }

    /**
     * Begins a flush of the records below {@code wantedOffset}. Empty when another flush is running, or when the records
     * are on disk. The index files of the active segment are left out, since recovery rebuilds them.
     */
    public Optional<FlushTask> begin(long wantedOffset) throws IOException {
        // After a gap, the active segment begins above the log's end until its first batch is written.
        long upToOffset = Math.min(wantedOffset, log.logEndOffset());
        if (isRunning() || upToOffset <= recoveryPoint) {
            return Optional.empty();
        }
        return Optional.of(begin(upToOffset, log.segments.active()));
    }

    /**
     * Begins the flush of a clean close, which includes the index files of the active segment.
     *
     * @param folderToo whether to force the data folder, too, so that a power failure cannot remove the partition's
     *     folder
     */
    public FlushTask beginLast(boolean folderToo) throws IOException {
        if (isRunning()) {
            throw new IllegalStateException("another flush of " + log.partition + " is running");
        }
        log.noteNamesChanged();
        if (!folderToo) {
            log.leaveFolderToCaller();
        }
        return begin(log.logEndOffset(), null);
    }

    private FlushTask begin(long upToOffset, LogSegment growing) throws IOException {
        List<PinnedFile> files = new ArrayList<>();
        try {
            int first = Math.max(0, log.segments.floor(recoveryPoint));
            for (int i = first; i < log.segments.count() && isBefore(upToOffset, i, growing); i++) {
                LogSegment segment = log.segments.get(i);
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
            log.segments.all().forEach(LogSegment::noteIndexesUnforced);
            throw refused;
        }
        FlushTask.Names names = new FlushTask.Names(
                log.logDir(),
                log.folder,
                log.namesChanged(),
                log.folderUnflushed(),
                log.epochs.takeUnwritten(),
                takeUnflushedFiles());
        log.noteFlushBegun();
        rolled = rolled && upToOffset < log.segments.active().baseOffset();
        runningDecidedOffset = decidedBefore(upToOffset);
        FlushTask task = new FlushTask(log.environment.disk(), names, files, upToOffset, generation);
        running = task;
        offerJournal(task, growing != null && upToOffset == log.logEndOffset() && isAwaited());
        return task;
    }

    private void offerJournal(FlushTask task, boolean isAwaited) {
        if (journaled == null && isAwaited) {
            log.environment
                    .journalOf(log.logDir())
                    .filter(journal -> journal.serves(log.partition))
                    .ifPresent(journal -> journaled = new JournaledEnd(log, journal));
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

    private List<Path> takeUnflushedFiles() {
        List<Path> files = new ArrayList<>(unflushedFiles);
        if (log.segmentList.takeUnforced()) {
            files.add(log.folder.resolve(SegmentFileName.LIST));
        }
        if (metadataUnflushed) {
            files.add(log.folder.resolve(PartitionMetadataFile.NAME));
        }
        unflushedFiles = List.of();
        metadataUnflushed = false;
        return List.copyOf(files);
    }

    /**
     * Tells if a flush up to {@code upToOffset} includes the segment at {@code index}.
     *
     * @param growing the active segment; null for the flush of a clean close, which includes every segment
     */
    private boolean isBefore(long upToOffset, int index, LogSegment growing) {
        return growing == null || log.segments.get(index).baseOffset() < upToOffset;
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
            log.noteFlushPostponed(task.names().changed(), task.names().folderToo());
            if (task.names().epochs().isPresent()) {
                log.epochs.noteUnwritten();
            }
            noteUnflushed(task.names().smallFiles());
            rolled = true;
        }
        if (task.isDone() && task.generation() == generation) {
            Invariant.check(
                    task.upToOffset() <= log.logEndOffset(),
                    "a flush never reaches above the log's end",
                    task.upToOffset(),
                    log.logEndOffset());
            recoveryPoint = Math.max(recoveryPoint, task.upToOffset());
            decidedOffset = Math.max(decidedOffset, runningDecidedOffset);
        }
    }
}
