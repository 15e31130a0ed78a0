package io.ottla.storage.log.repair;

import io.ottla.storage.Invariant;
import io.ottla.storage.disk.ShortageException;
import io.ottla.storage.log.OffsetRange;
import io.ottla.storage.log.Rebuild;
import io.ottla.storage.log.compact.LogCompactor;
import io.ottla.storage.log.state.LogGuard;
import io.ottla.storage.log.state.LogOffsets;
import io.ottla.storage.log.state.LogState;
import io.ottla.storage.log.state.Mark;
import io.ottla.storage.log.state.ProducerAppends;
import io.ottla.storage.log.state.ProducerReplay;
import io.ottla.storage.producer.CompletedTransaction;
import io.ottla.storage.producer.ProducerStateTable;
import io.ottla.storage.segment.AbortedTransaction;
import io.ottla.storage.segment.LogSegment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Begins, advances and ends a log's {@link Rebuild}. {@link LogRepairs} replaces its segments, and each leaves the
 * producers' snapshot for the next. The end gives the log the producers that result. Made for one call, on the log's thread.
 */
public final class LogRebuilds {
    /** The log's thread reads the headers of an active segment of this size itself. */
    private static final int REPLAY_BYTES_MAX = 64 << 20;

    private final LogState log;
    private final LogOffsets offsets;
    private final LogGuard guard;
    private final LogCompactor compactor;

    public LogRebuilds(LogState log, LogGuard guard, LogCompactor compactor) {
        this.log = log;
        this.offsets = log.offsets();
        this.guard = guard;
        this.compactor = compactor;
    }

    /** True if records remain to be taken from the leader. */
    public boolean fetches() {
        return log.health().rebuild().filter(Rebuild::fetches).isPresent();
    }

    /** Takes all records of a stale log from the leader. A rebuild that does so already keeps its progress. */
    public void fetchAll() {
        fetchBelow(offsets.logEndOffset());
    }

    /** Begins a rebuild {@link Rebuild#ofSkippedValues of skipped values}. */
    public void fetchSkippedValues() {
        change(Rebuild.ofSkippedValues(offsets.logStartOffset(), offsets.logEndOffset()));
    }

    /**
     * Takes the leader's records in the place of the segment whose damage they do not fit. A compacted log takes all up to
     * the last tombstone that it has removed, or a deleted key could return.
     */
    public void fetchAround(SegmentRepair repair) {
        OffsetRange wanted = repair.wanted();
        if (compactor.isCompacted()) {
            fetchBelow(Math.max(
                    wanted.toOffset(), Math.min(compactor.marks().get().removedOffset(), offsets.highWatermark())));
        } else {
            change(new Rebuild(repair.plan.range().fromOffset(), wanted.toOffset()));
        }
    }

    private void fetchBelow(long endOffset) {
        change(log.health()
                .rebuild()
                .filter(known -> known.fetches() || known.fetchedEndOffset() == endOffset)
                .map(known -> new Rebuild(
                        known.nextOffset(),
                        Math.max(known.fetchedEndOffset(), endOffset),
                        known.cleanedOffset(),
                        known.unfitEndOffset()))
                .orElse(new Rebuild(offsets.logStartOffset(), endOffset)));
    }

    /**
     * Begins at the log's start again, since the source has removed tombstones whose values the done part has. An unfit log
     * stays unfit, since those values are still in it.
     */
    public void startOver() {
        long unfitEndOffset = unfitRange().map(OffsetRange::toOffset).orElse(0L);
        log.health()
                .rebuild()
                .ifPresent(known ->
                        change(new Rebuild(offsets.logStartOffset(), known.fetchedEndOffset(), 0, unfitEndOffset)));
    }

    /** Keeps the log's own records in the remaining segments. */
    public void stopFetching() {
        log.health().rebuild().ifPresent(known -> change(new Rebuild(known.nextOffset(), 0)));
    }

    /**
     * The offsets that a reader must not pass before they are rebuilt. The log has skipped live values there, or removed
     * tombstones whose values the done part has brought back.
     */
    public Optional<OffsetRange> unfitRange() {
        if (!fetches()) {
            return Optional.empty();
        }
        Rebuild known = log.health().rebuild().orElseThrow();
        long fromOffset = Math.max(known.nextOffset(), known.cleanedOffset());
        long toOffset =
                Math.min(known.fetchedEndOffset(), compactor.marks().get().removedOffset());
        if (known.nextOffset() < known.unfitEndOffset()) {
            return Optional.of(new OffsetRange(known.nextOffset(), Math.max(known.unfitEndOffset(), toOffset)));
        }
        return known.nextOffset() > offsets.logStartOffset() && fromOffset < toOffset
                ? Optional.of(new OffsetRange(fromOffset, toOffset))
                : Optional.empty();
    }

    /** Returns false after a shortage. */
    boolean tryToBeginAt(long offset, long nowMs) throws IOException {
        try {
            store(new Rebuild(offset, 0));
            return true;
        } catch (ShortageException shortage) {
            log.folder().noteShortage(shortage, nowMs);
            return false;
        }
    }

    /** Notes that a segment is swapped in. Returns false after a shortage; the segment is then written once more. */
    boolean tryToPass(SegmentRepair repair, long sourceCleanedOffset, long nowMs) throws IOException {
        Rebuild known = log.health().rebuild().orElseThrow();
        long baseOffset = repair.plan.segment().baseOffset();
        long endOffset = repair.endOffset();
        boolean isFirst = repair.producers.beginsWithNone(repair.plan);
        long cleanedOffset = Math.max(sourceCleanedOffset, repair.plan.range().fromOffset());
        // A lost segment is repaired with the one before it, so the end may lie in the done part.
        Invariant.check(endOffset > baseOffset, "a rebuilt segment has offsets", endOffset, baseOffset);
        try {
            log.snapshots().deleteWhere(offset -> offset < endOffset && (isFirst || offset > baseOffset));
            log.snapshots().replace(endOffset, repair.producers.snapshot());
            store(known.at(endOffset, isFirst ? cleanedOffset : Math.min(known.cleanedOffset(), cleanedOffset)));
            return true;
        } catch (ShortageException shortage) {
            log.folder().noteShortage(shortage, nowMs);
            return false;
        }
    }

    /**
     * Ends a rebuild that has reached the active segment. No batch may be staged. Returns false if that segment must be
     * written again too; the caller then rolls the log.
     */
    public boolean tryToEnd(long nowMs) {
        LogSegment active = log.segments().active();
        boolean isDamaged = log.health().damage().stream().anyMatch(range -> range.toOffset() > active.baseOffset());
        if (log.health().rebuild().isEmpty() || fetches() || isDamaged || active.sizeBytes() > REPLAY_BYTES_MAX) {
            return false;
        }
        Rebuild known = log.health().rebuild().get();
        if (known.fetchedEndOffset() == offsets.logEndOffset() && compactor.isCompacted()) {
            compactor.marks().raiseCleaned(known.cleanedOffset());
        }
        return guard.runRepeatable("repairing", () -> {
            List<AbortedTransaction> listed = new ArrayList<>();
            active.collectAborted(0, Long.MAX_VALUE, listed);
            boolean isIndexRight = replayProducers(active, nowMs).equals(listed);
            if (isIndexRight) {
                log.markFiles().store(Mark.REBUILD);
                log.health().noteRebuild(Optional.empty());
                log.health().noteProducersRebuilt();
            }
            return isIndexRight;
        });
    }

    /** Gives the log the producers at its end. Returns the aborted transactions of the active segment. */
    private List<AbortedTransaction> replayProducers(LogSegment active, long nowMs) throws IOException {
        long baseOffset = active.baseOffset();
        log.snapshots().deleteAfter(baseOffset);
        ProducerStateTable replayed = log.producers().forReplay();
        new ProducerReplay(replayed, log.snapshots(), log.health())
                .rebuild(log.segments(), Math.min(baseOffset, offsets.logStartOffset()), baseOffset, nowMs);
        List<AbortedTransaction> aborted = new ArrayList<>();
        active.forEachBatch(baseOffset, offsets.logEndOffset(), (segment, batch, position) -> {
            ProducerAppends.read(segment, batch, position)
                    .flatMap(replayed::apply)
                    .filter(CompletedTransaction::aborted)
                    .ifPresent(ended -> aborted.add(ProducerAppends.aborted(ended)));
            replayed.advanceTo(batch.nextOffset());
        });
        replayed.advanceTo(offsets.logEndOffset());
        replayed.logStartAdvanced(offsets.logStartOffset());
        log.producers().replaceBy(replayed);
        log.producers().highWatermarkAdvanced(offsets.highWatermark());
        return aborted;
    }

    private void change(Rebuild progress) {
        guard.change("repairing", () -> store(progress));
    }

    private void store(Rebuild progress) throws IOException {
        log.markFiles().store(progress);
        log.health().noteRebuild(Optional.of(progress));
    }
}
