package io.ottla.storage.log.cut;

import io.ottla.storage.Invariant;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.log.CutFile;
import io.ottla.storage.log.LogPast;
import io.ottla.storage.log.Rebuild;
import io.ottla.storage.log.compact.LogCompactor;
import io.ottla.storage.log.read.ColdReads;
import io.ottla.storage.log.state.LogGuard;
import io.ottla.storage.log.state.LogOffsets;
import io.ottla.storage.log.state.LogState;
import io.ottla.storage.log.state.Mark;
import io.ottla.storage.log.state.ReplayTask;
import io.ottla.storage.log.state.Segments;
import io.ottla.storage.log.state.TruncationSteps;
import io.ottla.storage.segment.BackgroundWrite;
import io.ottla.storage.segment.BatchPlace;
import io.ottla.storage.segment.CorruptLogException;
import io.ottla.storage.segment.Damage;
import io.ottla.storage.segment.LogSegment;
import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Truncates a follower's log, and keeps the removed records in {@link CutFile}s. Used by the log's thread.
 *
 * <pre>
 *   1  begin          lists the pieces, and changes nothing
 *   2  CutTask.run    another thread copies the end of the segment in which the log is cut
 *   3  finish         renames the later segments, the last one first, and then the copy
 *   4                 syncs the names, and truncates
 * </pre>
 *
 * <p>{@link #finish}, {@link #truncate}, {@link #restartAt} and {@link #continueAfter} change the log in memory, and wait
 * for no fsync. The files follow as the caller calls {@link #advance}.
 *
 * <p>After a crash at any point, the log has no gap, and each record is in the log, in a cut file, or in both.
 */
public final class LogCuts {
    private static final Logger LOG = LoggerFactory.getLogger(LogCuts.class);

    private final LogCutter cutter;
    private final LogState log;
    private final Segments segments;
    private final LogOffsets offsets;
    private final LogGuard guard;
    private final LogCompactor compactor;
    private final ColdReads coldReads;

    public LogCuts(LogCutter cutter, ColdReads coldReads) {
        this.cutter = cutter;
        this.log = cutter.log;
        this.segments = log.segments();
        this.offsets = log.offsets();
        this.guard = cutter.guard;
        this.compactor = cutter.compactor;
        this.coldReads = coldReads;
    }

    public CopiedGaps gaps() {
        return new CopiedGaps(offsets, log.epochs(), log.markFiles(), guard);
    }

    /** The files of earlier cuts. The list is immutable. */
    public List<CutFile> files() {
        return log.cutFiles().all();
    }

    /**
     * The first offset that is missing at the end of a segment, as after a power failure, or else the log's end. Reads
     * the last batches of each segment. In a compacted log, a gap tells nothing.
     */
    public long firstMissingOffset() {
        for (int i = 0; !compactor.isCompacted() && i < segments.count() - 1; i++) {
            long end = Math.max(offsets.logStartOffset(), readableEndOf(segments.get(i)));
            if (end < offsets.endOfSegment(i)) {
                return end;
            }
        }
        return offsets.logEndOffset();
    }

    private long readableEndOf(LogSegment segment) {
        try {
            return guard.runRepeatable("reading", segment::readNextOffset);
        } catch (CorruptLogException damaged) {
            return segment.baseOffset();
        }
    }

    /** Begins to remove the records from {@code offset} on, which is below the log's end. */
    public CutTask begin(long offset, CutFile.Reason reason, long nowMs) {
        cutter.appender.writeUnder(guard);
        compactor.cancel();
        boolean losesValues = reason == CutFile.Reason.DIVERGED && isCompactedBeyond(offset);
        return guard.runRepeatable("truncating", () -> plan(startOfCut(offset, reason), reason, losesValues, nowMs));
    }

    private long startOfCut(long offset, CutFile.Reason reason) throws IOException {
        if (reason == CutFile.Reason.REPAIR) {
            return startOfRepair(offset);
        }
        if (isCompactedBeyond(offset)) {
            // The log of a reversal has no leader to rebuild it from, so it is copied whole.
            return reason == CutFile.Reason.REVERSED
                    ? Math.min(offset, offsets.logStartOffset())
                    : startOfRepair(offset);
        }
        long startOffset = startOfGap(offset);
        LogSegment segment = segments.get(Math.max(0, segments.floor(startOffset)));
        if (startOffset > segment.baseOffset() && segment.isRemoved()) {
            throw new CorruptLogException(new Damage(
                    segment.baseOffset(),
                    Damage.SEGMENT_END,
                    "Segment " + segment.baseOffset() + " in " + log.folder().path() + " was removed"));
        }
        return startOffset;
    }

    /** The last offset up to {@code offset} at which a damaged log can be truncated. */
    private long startOfRepair(long offset) throws IOException {
        LogSegment segment = segments.get(Math.max(0, segments.floor(offset)));
        long segmentStartOffset = Math.max(segment.baseOffset(), offsets.logStartOffset());
        if (segment.isRemoved()) {
            return segmentStartOffset;
        }
        try {
            segment.find(offset);
            return startOfGap(offset);
        } catch (NoSuchFileException missingIndex) {
            return segmentStartOffset;
        } catch (CorruptLogException damaged) {
            // A damaged header hides the position, but that of the last sound batch is known.
            long soundOffset =
                    segment.headerBefore(offset).map(RecordBatch::baseOffset).orElse(segment.baseOffset());
            return Math.max(soundOffset, offsets.logStartOffset());
        }
    }

    /**
     * True if the records to cut may have replaced earlier ones, here or in the log that they were copied from. The
     * new leader still has the earlier ones.
     */
    private boolean isCompactedBeyond(long offset) {
        return compactor.cleanedOffset().orElse(offset) > offset
                || (compactor.isCompacted() && offset < offsets.highWatermark())
                || gaps().source()
                        .filter(source -> offset < source.highWatermark())
                        .isPresent();
    }

    /**
     * Lowers a cut that falls into a batch, or into a gap before a batch whose offset may be damaged. The log would end
     * with offsets that have no records, and the follower might never fetch them.
     */
    private long startOfGap(long offset) throws IOException {
        LogSegment segment = segments.get(Math.max(0, segments.floor(offset)));
        long floor = Math.max(segment.baseOffset(), offsets.logStartOffset());
        Optional<BatchPlace> next =
                compactor.isCompacted() || offset <= floor ? Optional.empty() : segment.find(offset - 1);
        if (next.isEmpty() || next.get().lastOffset() < offset) {
            return offset;
        }
        if (next.get().baseOffset() < offset) {
            return Math.max(floor, next.get().baseOffset());
        }
        return Math.max(
                floor, segment.headerBefore(offset).map(RecordBatch::nextOffset).orElse(floor));
    }

    private CutTask plan(long offset, CutFile.Reason reason, boolean losesValues, long nowMs) throws IOException {
        // The time makes the names unique, even if the clock was set back.
        long cutMs = files().stream().mapToLong(file -> file.cutMs() + 1).reduce(nowMs, Math::max);
        boolean isWhole = removesAll(offset, reason);
        int committedEpoch = log.epochs()
                .at(offsets.highWatermark() - 1)
                .orElse(log.epochs().latest().orElse(0));
        List<CutTask.Piece> pieces = new ArrayList<>();
        for (int i = isWhole ? 0 : segments.floor(offset); i < segments.count(); i++) {
            LogSegment segment = segments.get(i);
            long from = isWhole ? segment.baseOffset() : Math.max(offset, segment.baseOffset());
            int position = from == segment.baseOffset() ? 0 : segment.positionOf(from);
            CutFile file =
                    new CutFile(from, cutMs, offsets.endOfSegment(i), offsets.highWatermark(), committedEpoch, reason);
            if (file.offsets() > 0) {
                pieces.add(new CutTask.Piece(segment.baseOffset(), position, segment.sizeBytes(), file));
            }
        }
        return new CutTask(
                log.folder().path(),
                offset,
                reason,
                losesValues && !isWhole && offset > offsets.logStartOffset(),
                pieces,
                coldReads.rewrites(),
                isWhole ? Optional.empty() : ReplayTask.before(offset, log, nowMs));
    }

    private boolean removesAll(long offset, CutFile.Reason reason) {
        return offset < segments.first().baseOffset()
                || (reason == CutFile.Reason.REPAIR && offset <= offsets.localStartOffset());
    }

    /** False if the log has changed since the task began. The caller then calls {@link #cancel}. */
    public boolean isCurrent(CutTask task) {
        List<CutTask.Piece> pieces = task.pieces();
        long endOffset = pieces.isEmpty()
                ? segments.first().baseOffset()
                : pieces.getLast().file().endOffset();
        return task.folder().equals(log.folder().path())
                && task.rewrites() == coldReads.rewrites()
                && cutter.appender.isEmpty()
                && endOffset == offsets.logEndOffset()
                && pieces.stream()
                        .allMatch(
                                piece -> piece.baseOffset() >= segments.first().baseOffset());
    }

    /** Cuts the log after the task has run. The caller must store the recovery point before it appends again. */
    public void finish(CutTask task, long nowMs) {
        Invariant.check(isCurrent(task), "a cut removes only the records that it has kept");
        LogGuard.Change keeping = () -> keep(task, log.status().truncationSteps(nowMs));
        if (removesAll(task.offset(), task.reason())) {
            cutter.beginRestart(keeping, Math.min(task.offset(), offsets.logStartOffset()), nowMs);
        } else {
            cutter.beginTruncation(keeping, task.offset(), task.replay(), nowMs);
        }
    }

    /** Cuts the log and keeps nothing. Of the task, only the replay needs to have run. */
    public void truncate(CutTask task, long nowMs) {
        Invariant.check(!task.needsRebuild(), "a cut that needs a rebuild keeps its records");
        cutter.beginTruncation(() -> {}, task.offset(), task.replay(), nowMs);
    }

    /** Removes all records and keeps nothing. The next record gets {@code offset}. */
    public void restartAt(long offset, long nowMs) {
        cutter.beginRestart(() -> {}, offset, nowMs);
    }

    /** Like {@link #restartAt}, for a tiered log that is not busy. */
    public void continueAfter(LogPast past, long nowMs) {
        cutter.beginAfter(past, nowMs);
    }

    /** True until the files have followed the last truncation. */
    public boolean isUnderWay() {
        return log.status().isTruncating();
    }

    /**
     * Changes the files up to the next fsync of a truncation. The caller runs the returned fsync on another thread, and
     * then calls this method again. Empty when the truncation is on disk.
     *
     * @throws io.ottla.storage.log.Shortage when the call has to be repeated later
     */
    public Optional<BackgroundWrite> advance(long nowMs) {
        return guard.advanceTruncation(nowMs);
    }

    /** Takes the place of {@link #advance}, and runs the fsyncs on the calling thread. */
    public void complete() {
        guard.completeTruncation();
    }

    private void keep(CutTask task, TruncationSteps steps) throws IOException {
        cutter.truncation.leaveJournal(steps);
        cutter.truncation.dropEmptyEnd(steps);
        steps.change(() -> delete(task.spare(), steps.nowMs()));
        if (task.needsRebuild()) {
            beginRebuild(task.offset(), steps);
        }
        for (CutTask.Piece piece : task.pieces().reversed()) {
            steps.change(() -> keep(task, piece));
            if (piece.isWholeSegment() && piece.baseOffset() <= task.offset()) {
                LogSegment emptied = segments.get(segments.floor(piece.baseOffset()));
                emptied.forgetBatches();
                steps.change(() -> log.withRoom(emptied::beginAnew));
            }
        }
        cutter.truncation.forceNames(steps);
    }

    /** The remaining records stay until the leader's have replaced them, since a damaged leader may need them for its repair. */
    private void beginRebuild(long endOffset, TruncationSteps steps) {
        Rebuild rebuild = Rebuild.ofSkippedValues(offsets.logStartOffset(), endOffset);
        log.health().noteRebuild(Optional.of(rebuild));
        steps.change(() -> log.withRoom(() -> log.markFiles().store(rebuild)));
        cutter.truncation.forceNames(steps);
        steps.change(() -> log.markFiles().store(Mark.GAP_SOURCE));
    }

    private void keep(CutTask task, CutTask.Piece piece) throws IOException {
        Disk disk = log.folder().disk();
        Path source = piece.isWholeSegment() ? task.segmentOf(piece) : task.copyOf(piece);
        if (!piece.isWholeSegment() || disk.exists(source)) {
            log.withRoom(() -> rename(source, piece.file()));
        }
    }

    private void rename(Path source, CutFile file) throws IOException {
        log.folder().disk().rename(source, log.folder().resolve(file.name()));
        log.cutFiles().add(file);
    }

    /** Deletes the copy that a task has made, and leaves the log as it is. */
    public void cancel(CutTask task, long nowMs) {
        delete(task.spare(), nowMs);
        task.pieces().stream()
                .filter(piece -> !piece.isWholeSegment())
                .forEach(piece -> delete(task.copyOf(piece), nowMs));
    }

    /** True if files of a repair wait for {@link #endRepair}. */
    public boolean awaitsRepair() {
        return files().stream().anyMatch(LogCuts::isOfRepair);
    }

    /**
     * Deletes the files of repairs if the log has their committed records again, and returns true. Otherwise, they
     * become files of diverged records. Call it when the replica is back in sync.
     */
    public boolean endRepair(long nowMs) {
        List<CutFile> ofRepairs = repairFiles();
        boolean isComplete =
                gaps().unfinishedSource().isEmpty() && ofRepairs.stream().allMatch(this::hasCommittedRecordsOf);
        ofRepairs.forEach(isComplete ? file -> delete(file, nowMs) : this::keepAsDiverged);
        return isComplete;
    }

    /**
     * Ends an unfinished copy that was elected. The files of repairs become files of diverged records, since they may
     * have the only values of keys that the copy has skipped. A damaged log still awaits its repair.
     */
    public void giveUpCopy() {
        if (!log.health().isDamaged()) {
            repairFiles().forEach(this::keepAsDiverged);
        }
        gaps().forget();
    }

    /** The first file comes last, or release 1.2.0 would take a crash between two of them for an interrupted cut. */
    private List<CutFile> repairFiles() {
        return files().stream()
                .filter(LogCuts::isOfRepair)
                .sorted(Comparator.comparingLong(CutFile::firstOffset).reversed())
                .toList();
    }

    /** Two logs that have the same leader epoch at an offset are equal up to that offset. */
    private boolean hasCommittedRecordsOf(CutFile file) {
        long last = file.highWatermark() - 1;
        if (last < offsets.logStartOffset() || last >= offsets.logEndOffset()) {
            return last < offsets.logStartOffset();
        }
        int epoch = log.epochs().at(last).orElse(-1);
        // A copy never learns of an epoch whose batches were all removed by compaction.
        return epoch == file.committedEpoch() || (epoch < file.committedEpoch() && !hasBatchWith(last));
    }

    private boolean hasBatchWith(long offset) {
        LogSegment segment = segments.get(Math.max(0, segments.floor(offset)));
        return guard.runRepeatable("reading", () -> segment.find(offset))
                .filter(batch -> batch.baseOffset() <= offset)
                .isPresent();
    }

    private void keepAsDiverged(CutFile file) {
        CutFile diverged = file.with(CutFile.Reason.DIVERGED);
        Path path = log.folder().resolve(file.name());
        guard.runRepeatable("renaming", () -> {
            // An operator may have removed the file.
            if (log.folder().disk().exists(path)) {
                rename(path, diverged);
            }
            return null;
        });
        log.cutFiles().forget(file);
    }

    private static boolean isOfRepair(CutFile file) {
        return file.reason() == CutFile.Reason.REPAIR;
    }

    /** Deletes the files whose time is over, and forgets those that an operator has removed. */
    void expire(long nowMs) {
        for (CutFile file : files()) {
            Path path = log.folder().resolve(file.name());
            if (file.isExpired(
                    log.config(), offsets.logStartOffset(), log.environment().expiryMs(nowMs))) {
                LOG.info("Deleting {}: the time to keep its records is over", path);
                delete(file, nowMs);
            } else if (!guard.runRepeatable("reading", () -> log.folder().disk().exists(path))) {
                log.cutFiles().forget(file);
            }
        }
    }

    private void delete(CutFile file, long nowMs) {
        delete(log.folder().resolve(file.name()), nowMs);
        log.cutFiles().forget(file);
    }

    private void delete(Path path, long nowMs) {
        log.folder().deleteLater(List.of(path), nowMs, 0);
    }
}
