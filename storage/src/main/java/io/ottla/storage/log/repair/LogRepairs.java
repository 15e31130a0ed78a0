package io.ottla.storage.log.repair;

import io.ottla.storage.Invariant;
import io.ottla.storage.disk.ShortageException;
import io.ottla.storage.log.CompactionMarks;
import io.ottla.storage.log.OffsetRange;
import io.ottla.storage.log.compact.LogCompactor;
import io.ottla.storage.log.compact.SegmentSwap;
import io.ottla.storage.log.flush.LogFlusher;
import io.ottla.storage.log.read.ColdReads;
import io.ottla.storage.log.read.LogReader;
import io.ottla.storage.log.state.LogGuard;
import io.ottla.storage.log.state.LogState;
import io.ottla.storage.segment.LogSegment;
import io.ottla.storage.segment.SegmentFacts;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;

/** Begins and ends the repair of a damaged log's first damaged segment. Made for one call, on the log's thread. */
public final class LogRepairs {
    private final LogState log;
    private final LogGuard guard;
    private final LogFlusher flusher;
    private final LogReader reader;
    private final LogCompactor compactor;
    private final ColdReads coldReads;

    public LogRepairs(
            LogState log,
            LogGuard guard,
            LogFlusher flusher,
            LogReader reader,
            LogCompactor compactor,
            ColdReads coldReads) {
        this.log = log;
        this.guard = guard;
        this.flusher = flusher;
        this.reader = reader;
        this.compactor = compactor;
        this.coldReads = coldReads;
    }

    private int index() {
        return Math.max(0, log.segments.floor(log.health.damage().getFirst().fromOffset()));
    }

    /** The end of the first damaged segment. */
    public long endOffset() {
        return log.endOfSegment(index());
    }

    /** True if the log must roll before the repair. */
    public boolean isInActiveSegment() {
        return index() == log.segments.count() - 1;
    }

    /** Estimates the new segment's size. Lost segments count as large as the one after them. */
    public long sizeBytes() {
        int sizeBytes = log.segments.get(index()).sizeBytes();
        boolean mayBeLost =
                !isInActiveSegment() && coldReads.damageAt(endOffset() - 1).isPresent();
        return mayBeLost ? Math.max(sizeBytes, log.segments.get(index() + 1).sizeBytes()) : sizeBytes;
    }

    /** Begins the repair. The segment must be closed and on disk, and no compaction may run. */
    public SegmentRepair begin(long nowMs) {
        Invariant.check(!isInActiveSegment() && !compactor.isRunning(), "a repair has its closed segment to itself");
        SegmentFacts segment = log.segments.get(index()).facts();
        OffsetRange range = new OffsetRange(Math.max(segment.baseOffset(), log.logStartOffset()), endOffset());
        List<SegmentFacts> earlier = IntStream.range(0, index())
                .mapToObj(i -> log.segments.get(i).facts())
                .toList();
        RepairPlan plan = new RepairPlan(
                log.environment.disk(),
                log.folder,
                segment,
                earlier,
                range,
                damageBelow(range.toOffset()),
                log.epochs.entries(),
                log.config().segments(),
                coldReads.rewrites());
        log.health.noteRepairRuns(true);
        return new SegmentRepair(plan, new RepairedProducers(log, compactor.everCleanedOffset(), nowMs));
    }

    private List<OffsetRange> damageBelow(long endOffset) {
        return log.health.damage().stream()
                .filter(range -> range.fromOffset() < endOffset)
                .map(range -> new OffsetRange(range.fromOffset(), Math.min(range.toOffset(), endOffset)))
                .toList();
    }

    /** False if the segment or its damage has changed since the repair began. The caller then calls {@link #discard}. */
    public boolean isCurrent(SegmentRepair repair) {
        RepairPlan plan = repair.plan;
        return plan.rewrites() == coldReads.rewrites()
                && plan.damage().equals(damageBelow(plan.range().toOffset()));
    }

    /** The terms for the batches that a replica with these marks has sent for a compacted log. */
    public SourceTerms termsFor(OffsetRange range, CompactionMarks source, boolean areInSync) {
        return SourceTerms.ofCompactedLog(
                range, compactor.marks().get(), compactor.marks().unlistedOffset(), source, areInSync);
    }

    /**
     * Moves the marks of a compacted log before it takes records that {@linkplain SegmentRepair#differs differ}. The next
     * compaction then removes the values that have come back. The caller stores the cleaned offset before the swap.
     */
    public void adopt(SegmentRepair repair, CompactionMarks source) {
        OffsetRange range = repair.plan.range();
        if (source.removedOffset() > range.fromOffset()) {
            compactor.marks().raiseRemoved(Math.min(source.removedOffset(), range.toOffset()));
        }
        compactor.cleanAgainFrom(Math.max(source.cleanedOffset(), range.fromOffset()));
    }

    /** Puts a complete segment in the place of the damaged one. Returns false after a shortage, and has then discarded it. */
    public boolean finish(SegmentRepair repair, long nowMs) {
        Invariant.check(isCurrent(repair), "a repair replaces only the segment that it has read");
        log.health.noteRepairRuns(false);
        return guard.runBeside("repairing", () -> {
            if (new SegmentSwap(log, flusher, reader, repair.facts())
                    .replace(1, nowMs)
                    .isPresent()) {
                return false;
            }
            if (repair.endOffset() < repair.plan.range().toOffset()) {
                addEmptySegmentAfter(repair, nowMs);
            }
            // The ledger must not forget the damage while a power failure can bring it back.
            log.environment.disk().forceDirectory(log.folder);
            log.segmentList.force();

            log.health.noteRepairedBelow(repair.endOffset());
            compactor.noteRepaired();
            return true;
        });
    }

    /** Gives the remaining lost records a segment, which the next repair fills. */
    private void addEmptySegmentAfter(SegmentRepair repair, long nowMs) throws IOException {
        log.segmentList.beforePlaceholder(repair.endOffset());
        try {
            log.snapshots.replace(repair.endOffset(), repair.producers.snapshot());
            log.segments.insert(LogSegment.create(log.environment.files(), log.folder, repair.endOffset(), nowMs, 0));
        } catch (ShortageException shortage) {
            // The next repair writes the same segment again, and comes here once more.
            log.noteShortage(shortage, nowMs);
        }
    }

    /** Deletes the files of a repair. None of its steps may be running. */
    public void discard(SegmentRepair repair) {
        log.health.noteRepairRuns(false);
        guard.runBeside("repairing", () -> {
            new SegmentSwap(log, flusher, reader, repair.plan.segment()).discard();
            return null;
        });
    }
}
