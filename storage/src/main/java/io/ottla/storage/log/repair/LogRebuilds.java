package io.ottla.storage.log.repair;

import io.ottla.storage.Invariant;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.ShortageException;
import io.ottla.storage.log.OffsetRange;
import io.ottla.storage.log.Rebuild;
import io.ottla.storage.log.compact.LogCompactor;
import io.ottla.storage.log.state.LogGuard;
import io.ottla.storage.log.state.LogState;
import io.ottla.storage.log.state.ProducerAppends;
import io.ottla.storage.log.state.ProducerReplay;
import io.ottla.storage.producer.CompletedTransaction;
import io.ottla.storage.producer.ProducerStateTable;
import io.ottla.storage.segment.AbortedTransaction;
import io.ottla.storage.segment.LogSegment;
import java.io.IOException;
import java.nio.file.Path;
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
    private final LogGuard guard;
    private final LogCompactor compactor;

    public LogRebuilds(LogState log, LogGuard guard, LogCompactor compactor) {
        this.log = log;
        this.guard = guard;
        this.compactor = compactor;
    }

    /** True if records remain to be taken from the leader. */
    public boolean fetches() {
        return log.health.rebuild().filter(Rebuild::fetches).isPresent();
    }

    /** Takes all records of a stale log from the leader. A rebuild that does so already keeps its progress. */
    public void fetchAll() {
        fetchBelow(log.logEndOffset());
    }

    /**
     * Takes the leader's records in the place of the segment whose damage they do not fit. A compacted log takes all up to
     * the last tombstone that it has removed, or a deleted key could return.
     */
    public void fetchAround(SegmentRepair repair) {
        OffsetRange wanted = repair.wanted();
        if (compactor.isCompacted()) {
            fetchBelow(Math.max(
                    wanted.toOffset(), Math.min(compactor.marks().get().removedOffset(), log.highWatermark())));
        } else {
            change(new Rebuild(repair.plan.range().fromOffset(), wanted.toOffset(), 0));
        }
    }

    private void fetchBelow(long endOffset) {
        change(log.health
                .rebuild()
                .filter(known -> known.fetches() || known.fetchedEndOffset() == endOffset)
                .map(known -> new Rebuild(
                        known.nextOffset(), Math.max(known.fetchedEndOffset(), endOffset), known.cleanedOffset()))
                .orElse(new Rebuild(log.logStartOffset(), endOffset, 0)));
    }

    /** Begins at the log's start again, since the source has removed tombstones whose values the done part has. */
    public void startOver() {
        log.health.rebuild().ifPresent(known -> change(new Rebuild(log.logStartOffset(), known.fetchedEndOffset(), 0)));
    }

    /** Keeps the log's own records in the remaining segments. */
    public void stopFetching() {
        log.health.rebuild().ifPresent(known -> change(new Rebuild(known.nextOffset(), 0, 0)));
    }

    /**
     * The offsets where this log has removed tombstones whose values the done part has brought back. A reader must not
     * pass them before they are rebuilt too.
     */
    public Optional<OffsetRange> lackedTombstones() {
        return log.health
                .rebuild()
                .filter(known -> known.nextOffset() > log.logStartOffset())
                .flatMap(known -> {
                    long fromOffset = Math.max(known.nextOffset(), known.cleanedOffset());
                    long toOffset = Math.min(
                            known.fetchedEndOffset(), compactor.marks().get().removedOffset());
                    return fromOffset < toOffset
                            ? Optional.of(new OffsetRange(fromOffset, toOffset))
                            : Optional.empty();
                });
    }

    /** Returns false after a shortage. */
    boolean tryToBeginAt(long offset, long nowMs) throws IOException {
        try {
            store(Optional.of(new Rebuild(offset, 0, 0)));
            return true;
        } catch (ShortageException shortage) {
            log.noteShortage(shortage, nowMs);
            return false;
        }
    }

    /** Notes that a segment is swapped in. Returns false after a shortage; the segment is then written once more. */
    boolean tryToPass(SegmentRepair repair, long sourceCleanedOffset, long nowMs) throws IOException {
        Rebuild known = log.health.rebuild().orElseThrow();
        long baseOffset = repair.plan.segment().baseOffset();
        long endOffset = repair.endOffset();
        boolean isFirst = repair.producers.beginsWithNone(repair.plan);
        long cleanedOffset = Math.max(sourceCleanedOffset, repair.plan.range().fromOffset());
        Invariant.check(endOffset > known.nextOffset(), "a rebuild moves forward", endOffset, known.nextOffset());
        try {
            log.snapshots.deleteWhere(offset -> offset < endOffset && (isFirst || offset > baseOffset));
            log.snapshots.replace(endOffset, repair.producers.snapshot());
            store(Optional.of(new Rebuild(
                    endOffset,
                    known.fetchedEndOffset(),
                    isFirst ? cleanedOffset : Math.min(known.cleanedOffset(), cleanedOffset))));
            return true;
        } catch (ShortageException shortage) {
            log.noteShortage(shortage, nowMs);
            return false;
        }
    }

    /**
     * Ends a rebuild that has reached the active segment. No batch may be staged. Returns false if that segment must be
     * written again too; the caller then rolls the log.
     */
    public boolean tryToEnd(long nowMs) {
        LogSegment active = log.segments.active();
        boolean isDamaged = log.health.damage().stream().anyMatch(range -> range.toOffset() > active.baseOffset());
        if (log.health.rebuild().isEmpty() || fetches() || isDamaged || active.sizeBytes() > REPLAY_BYTES_MAX) {
            return false;
        }
        Rebuild known = log.health.rebuild().get();
        if (known.fetchedEndOffset() == log.logEndOffset() && compactor.isCompacted()) {
            compactor.marks().raiseCleaned(known.cleanedOffset());
        }
        return guard.runRepeatable("repairing", () -> {
            List<AbortedTransaction> listed = new ArrayList<>();
            active.collectAborted(0, Long.MAX_VALUE, listed);
            boolean isIndexRight = replayProducers(active, nowMs).equals(listed);
            if (isIndexRight) {
                store(Optional.empty());
                log.health.noteProducersRebuilt();
            }
            return isIndexRight;
        });
    }

    /** Gives the log the producers at its end. Returns the aborted transactions of the active segment. */
    private List<AbortedTransaction> replayProducers(LogSegment active, long nowMs) throws IOException {
        long baseOffset = active.baseOffset();
        log.snapshots.deleteAfter(baseOffset);
        ProducerStateTable replayed = new ProducerStateTable(log.partition, log.producers.settings());
        new ProducerReplay(replayed, log.snapshots, log.health)
                .rebuild(log.segments, Math.min(baseOffset, log.logStartOffset()), baseOffset, nowMs);
        List<AbortedTransaction> aborted = new ArrayList<>();
        active.forEachBatch(baseOffset, log.logEndOffset(), (segment, batch, position) -> {
            ProducerAppends.read(segment, batch, position)
                    .flatMap(replayed::apply)
                    .filter(CompletedTransaction::aborted)
                    .ifPresent(ended -> aborted.add(ProducerAppends.aborted(ended)));
            replayed.advanceTo(batch.nextOffset());
        });
        replayed.advanceTo(log.logEndOffset());
        replayed.logStartAdvanced(log.logStartOffset());
        log.producers.replaceBy(replayed);
        log.producers.highWatermarkAdvanced(log.highWatermark());
        return aborted;
    }

    private void change(Rebuild progress) {
        guard.runRepeatable("repairing", () -> {
            store(Optional.of(progress));
            return null;
        });
    }

    /** File systems keep the order of changes to names, so the file is never ahead of the segments. */
    private void store(Optional<Rebuild> progress) throws IOException {
        Disk disk = log.environment.disk();
        Optional<Path> former = log.marks().rebuild().map(stored -> log.folder.resolve(stored.fileName()));
        Optional<Path> next = progress.map(wanted -> log.folder.resolve(wanted.fileName()));
        if (next.isEmpty()) {
            disk.delete(former.orElseThrow());
        } else if (former.isEmpty() || !disk.exists(former.get())) {
            disk.open(next.get(), Disk.Mode.CREATE).close();
        } else if (!next.equals(former)) {
            disk.rename(former.get(), next.get());
        }
        log.noteMarks(log.marks().withRebuild(progress));
        log.health.noteRebuild(progress);
        log.noteNamesChanged();
    }
}
