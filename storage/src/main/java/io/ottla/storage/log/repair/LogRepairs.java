package io.ottla.storage.log.repair;

import io.ottla.storage.Invariant;
import io.ottla.storage.disk.ShortageException;
import io.ottla.storage.log.CompactionMarks;
import io.ottla.storage.log.CutFile;
import io.ottla.storage.log.OffsetRange;
import io.ottla.storage.log.compact.LogCompactor;
import io.ottla.storage.log.compact.SegmentSwap;
import io.ottla.storage.log.flush.LogFlusher;
import io.ottla.storage.log.read.ColdReads;
import io.ottla.storage.log.read.LogReader;
import io.ottla.storage.log.state.LogGuard;
import io.ottla.storage.log.state.LogOffsets;
import io.ottla.storage.log.state.LogState;
import io.ottla.storage.log.state.Segments;
import io.ottla.storage.segment.LogSegment;
import io.ottla.storage.segment.SegmentFacts;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Begins and ends the repair of one segment: the next one of a {@link Rebuild}, or else the first damaged one. Made for one call, on the log's thread. */
public final class LogRepairs {
    private final LogState log;
    private final Segments segments;
    private final LogOffsets offsets;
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
        this.segments = log.segments();
        this.offsets = log.offsets();
        this.guard = guard;
        this.flusher = flusher;
        this.reader = reader;
        this.compactor = compactor;
        this.coldReads = coldReads;
    }

    /** The offsets that are repaired next; empty for a sound log. A rebuild's range may end after the log. */
    public Optional<OffsetRange> due() {
        return log.health()
                .rebuild()
                .map(progress -> progress.within(offsets.localStartOffset(), offsets.logEndOffset())
                        .nextOffset())
                .map(offset -> new OffsetRange(offset, Math.max(offset + 1, offsets.logEndOffset())))
                .or(() -> log.health().damage().stream().findFirst());
    }

    private int index() {
        return Math.max(0, segments.floor(due().orElseThrow().fromOffset()));
    }

    /** The end of the segment. */
    public long endOffset() {
        return offsets.endOfSegment(index());
    }

    /** The first offsets in the segment that another replica must deliver. */
    public Optional<OffsetRange> firstWanted() {
        long fromOffset = due().orElseThrow().fromOffset();
        long endOffset = endOffset();
        return log.health()
                .rebuild()
                .map(progress -> Math.min(progress.fetchedEndOffset(), endOffset))
                .filter(toOffset -> fromOffset < toOffset)
                .map(toOffset -> new OffsetRange(fromOffset, toOffset))
                .or(() -> log.health().damage().stream()
                        .filter(range -> range.toOffset() > fromOffset && range.fromOffset() < endOffset)
                        .findFirst());
    }

    /** Gives the closed segment an empty file in the place of one that was removed while it was the active one. */
    public void replaceRemovedFile(long baseOffset) {
        guard.run("repairing", () -> {
            flusher.leaveJournal(baseOffset);
            log.withRoom(segments.get(segments.floor(baseOffset))::beginAnew);
            reader.forget();
            return null;
        });
    }

    /** True if the log must roll before the repair. */
    public boolean isInActiveSegment() {
        return index() == segments.count() - 1;
    }

    /** Estimates the new segment's size. Lost segments count as large as the one after them. */
    public long sizeBytes() {
        int sizeBytes = segments.get(index()).sizeBytes();
        boolean mayBeLost =
                !isInActiveSegment() && coldReads.damageAt(endOffset() - 1).isPresent();
        return mayBeLost ? Math.max(sizeBytes, segments.get(index() + 1).sizeBytes()) : sizeBytes;
    }

    /** Begins the repair. The segment must be closed and on disk, and no compaction may run. */
    public SegmentRepair begin(long nowMs) {
        Invariant.check(!isInActiveSegment() && !compactor.isRunning(), "a repair has its closed segment to itself");
        SegmentFacts segment = segments.get(index()).facts();
        OffsetRange range = new OffsetRange(Math.max(segment.baseOffset(), offsets.logStartOffset()), endOffset());
        List<SegmentFacts> earlier = IntStream.range(0, index())
                .mapToObj(i -> segments.get(i).facts())
                .toList();
        RepairPlan plan = new RepairPlan(
                log.folder().disk(),
                log.folder().path(),
                segment,
                earlier,
                range,
                damageIn(range),
                log.health().lastingDamage(),
                damageIn(range).stream().allMatch(damage -> damage.toOffset() < range.toOffset())
                        || !log.segmentList().mayLackEnd(segment, range.toOffset()),
                log.health().rebuild(),
                followsDivergence(),
                log.epochs().entries(),
                log.config().segments(),
                coldReads.rewrites());
        log.health().noteRepairRuns(true);
        int committedEpoch = log.epochs().at(offsets.highWatermark() - 1).orElse(0);
        return new SegmentRepair(
                plan,
                new RepairedProducers(log, compactor.everCleanedOffset(), nowMs),
                new DroppedBytes(plan, offsets.highWatermark(), Math.max(0, committedEpoch), nowMs),
                compactor.isCompacted());
    }

    private boolean followsDivergence() {
        return log.health()
                .rebuild()
                .filter(progress -> progress.nextOffset() < progress.unfitEndOffset())
                .filter(progress -> hasDivergedAt(progress.unfitEndOffset()))
                .isPresent();
    }

    private boolean hasDivergedAt(long offset) {
        return log.cutFiles().all().stream()
                .anyMatch(file -> file.reason() == CutFile.Reason.DIVERGED && file.firstOffset() == offset);
    }

    private List<OffsetRange> damageIn(OffsetRange segment) {
        return log.health().damage().stream()
                .flatMap(range -> range.within(segment).stream())
                .toList();
    }

    /** False if the segment or its damage has changed since the repair began. The caller then calls {@link #discard}. */
    public boolean isCurrent(SegmentRepair repair) {
        RepairPlan plan = repair.plan;
        return plan.rewrites() == coldReads.rewrites()
                && !log.status().isTruncating()
                && plan.rebuild().equals(log.health().rebuild())
                && plan.damage().equals(damageIn(plan.range()));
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

    /**
     * Puts a complete segment in the place of the old one. If the log's later state was read from the damaged batches, a
     * rebuild of the later segments begins. Returns false after a shortage.
     *
     * @param cleanedOffset the lowest cleaned offset of the logs that have delivered records
     */
    public boolean finish(SegmentRepair repair, long cleanedOffset, long nowMs) {
        Invariant.check(isCurrent(repair), "a repair replaces only the segment that it has read");
        log.health().noteRepairRuns(false);
        LogRebuilds rebuilds = new LogRebuilds(log, guard, compactor);
        OffsetRange range = repair.plan.range();
        return guard.runBeside("repairing", () -> {
            SegmentSwap swap = new SegmentSwap(log, flusher, reader, repair.facts());
            if (!repair.fitsLog && !rebuilds.tryToBeginAt(range.fromOffset(), nowMs)) {
                swap.discard();
                repair.dropped.discard();
                return false;
            }
            if (swap.replace(1, nowMs).isPresent()) {
                repair.dropped.discard();
                return false;
            }
            repair.dropped.files().forEach(log.cutFiles()::add);
            repair.otherEpochs.forEach((epoch, batches) -> log.epochs().correct(batches, epoch));
            if (repair.endOffset() < repair.plan.range().toOffset()) {
                addEmptySegmentAfter(repair, nowMs);
            }
            // The ledger must not forget the damage while a power failure can bring it back.
            log.folder().forceNames();
            log.segmentList().force();

            log.health().noteRepaired(new OffsetRange(range.fromOffset(), repair.endOffset()));
            compactor.noteRepaired();
            return log.health().rebuild().isEmpty() || rebuilds.tryToPass(repair, cleanedOffset, nowMs);
        });
    }

    /** Gives the remaining lost records a segment, which the next repair fills. */
    private void addEmptySegmentAfter(SegmentRepair repair, long nowMs) throws IOException {
        log.segmentList().beforePlaceholder(repair.endOffset());
        try {
            log.snapshots().replace(repair.endOffset(), repair.producers.snapshot());
            segments.insert(
                    LogSegment.create(log.environment().files(), log.folder().path(), repair.endOffset(), nowMs, 0));
        } catch (ShortageException shortage) {
            // The next repair writes the same segment again, and comes here once more.
            log.folder().noteShortage(shortage, nowMs);
        }
    }

    /** Deletes the files of a repair. None of its steps may be running. */
    public void discard(SegmentRepair repair) {
        log.health().noteRepairRuns(false);
        guard.runBeside("repairing", () -> {
            new SegmentSwap(log, flusher, reader, repair.plan.segment()).discard();
            repair.dropped.discard();
            return null;
        });
    }
}
