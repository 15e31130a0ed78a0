package io.ottla.storage.log.compact;

import io.ottla.storage.compaction.Compaction;
import io.ottla.storage.compaction.DirtyRange;
import io.ottla.storage.compaction.LastRecords;
import io.ottla.storage.compaction.TombstoneHold;
import io.ottla.storage.disk.ShortageException;
import io.ottla.storage.log.BinnedSegment;
import io.ottla.storage.log.OffsetRange;
import io.ottla.storage.log.flush.LogFlusher;
import io.ottla.storage.log.read.LogReader;
import io.ottla.storage.log.state.LogGuard;
import io.ottla.storage.log.state.LogOffsets;
import io.ottla.storage.log.state.LogState;
import io.ottla.storage.log.state.Segments;
import io.ottla.storage.segment.CorruptLogException;
import io.ottla.storage.segment.LogSegment;
import io.ottla.storage.segment.SegmentFacts;
import java.io.IOException;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The part of compaction that runs on the log's thread. Decides when to compact the log, and replaces old segments by
 * compacted segments. A cleaner thread writes the compacted segments.
 */
public final class LogCompactor {
    private static final Logger LOG = LoggerFactory.getLogger(LogCompactor.class);
    private static final long PAUSE_MS = 30_000;
    private static final long PAUSE_MS_MAX = 600_000;

    /** A compaction that fails for lack of room has read the whole log. So the pause is longer for a large one. */
    private static final int PAUSE_PER_WORK = 4;

    /** On a full disk, new records are worth a compaction from this share of the log on, within the next two bounds. */
    private static final int URGENT_SHARE = 16;

    private static final long URGENT_BYTES_MIN = 16 << 10;
    private static final long URGENT_BYTES_MAX = 64 << 20;

    private final LogState log;
    private final Segments segments;
    private final LogOffsets offsets;
    private final LogFlusher flusher;
    private final LogReader reader;
    private final LogGuard guard;
    private OptionalLong cleanedOffset;
    private TombstoneHold hold = TombstoneHold.NONE;
    private long formerCleanedOffset;
    private CompactionTask running;
    private boolean uncleanable;
    private boolean paused;
    private long pausedMs;
    private long begunMs;
    private List<OffsetRange> plannedDamage = List.of();

    public LogCompactor(
            LogState log, LogFlusher flusher, LogReader reader, LogGuard guard, OptionalLong cleanedOffset) {
        this.log = log;
        this.segments = log.segments();
        this.offsets = log.offsets();
        this.flusher = flusher;
        this.reader = reader;
        this.guard = guard;
        this.cleanedOffset = cleanedOffset;
    }

    /** The log is compacted up to this offset; empty when it never was. Goes into {@code cleaner-offset-checkpoint}. */
    public OptionalLong cleanedOffset() {
        return cleanedOffset;
    }

    /** True if a damaged batch was found, so that the log is not compacted any more. */
    public boolean isUncleanable() {
        return uncleanable;
    }

    /** Counts the times that segments were replaced since the log was opened. */
    public int swaps() {
        return segments.replacements();
    }

    /** The size of the segments that hold the offsets up to {@code toOffset}, which is excluded. */
    public long bytesOfSegments(long fromOffset, long toOffset) {
        return IntStream.rangeClosed(Math.max(0, segments.floor(fromOffset)), segments.floor(toOffset - 1))
                .mapToLong(index -> segments.get(index).sizeBytes())
                .sum();
    }

    /** True if the log is compacted, or ever was. A gap in its offsets then shows no loss. */
    public boolean isCompacted() {
        return log.config().cleanup().compacts() || cleanedOffset.isPresent();
    }

    public boolean isRunning() {
        return running != null;
    }

    /**
     * The part of the log to compact, if {@code min.cleanable.dirty.ratio} or {@code max.compaction.lag.ms} make it
     * due.
     */
    public Optional<DirtyRange> due(long nowMs) {
        return dirtyRange(nowMs).filter(dirty -> isDue(dirty, nowMs));
    }

    /** A full disk takes no more records, so a log would never reach its {@code min.cleanable.dirty.ratio}. */
    public boolean isDue(DirtyRange dirty, long nowMs) {
        return dirty.isDue(log.config().compaction().minCleanableRatio()) || isUrgent(dirty.dirtyBytes(), nowMs);
    }

    /** True if the disk is full, and compaction might free it once the active segment is closed. */
    public boolean needsRoll(long nowMs) {
        return isUrgent(segments.active().sizeBytes(), nowMs) && canBegin(nowMs);
    }

    private boolean isUrgent(long dirtyBytes, long nowMs) {
        return log.folder().space().isShort(nowMs)
                && dirtyBytes >= Math.clamp(segments.sizeBytes() / URGENT_SHARE, URGENT_BYTES_MIN, URGENT_BYTES_MAX);
    }

    private boolean canBegin(long nowMs) {
        return log.config().cleanup().compacts()
                && (!uncleanable || needsRoomForRepair(nowMs))
                && running == null
                && obstacle(nowMs).isEmpty();
    }

    /** The thing for which compaction has to wait, in words for operators. */
    public Optional<String> obstacle(long nowMs) {
        if (awaitsRepair() && !needsRoomForRepair(nowMs)) {
            return Optional.of("the repair of its log");
        }
        if (isPaused(nowMs)) {
            return Optional.of("room, memory or open files");
        }
        return log.folder().space().isShort(nowMs) && log.folder().space().roomForCompaction() <= 0
                ? Optional.of("room")
                : Optional.empty();
    }

    /** The part of the log that can be compacted, due or not; empty when the log cannot be compacted now. */
    public Optional<DirtyRange> dirtyRange(long nowMs) {
        return log.status().isTruncating()
                ? Optional.empty()
                : guard.runRepeatable("checking if compaction is due for", () -> findDirtyRange(nowMs));
    }

    /**
     * Compaction stops before records that a crash could still lose, before held ones, and before open transactions. For example, the old
     * record of a key must stay until the new record is on disk.
     */
    private long limitOffset() {
        return Math.min(offsets.heldOffset(), Math.min(guard.lastStableOffset(), flusher.decidedOffset()));
    }

    private Optional<DirtyRange> findDirtyRange(long nowMs) throws IOException {
        if (segments.count() < 2 || !canBegin(nowMs)) {
            return Optional.empty();
        }
        long expiryMs = log.environment().expiryMs(nowMs);
        long minLagMs = log.config().compaction().minLagMs();
        long youngOffset = minLagMs > 0 ? log.marks().arrivals().firstOffsetSince(expiryMs - minLagMs) : Long.MAX_VALUE;
        return Optional.of(DirtyRange.of(
                segments.view(),
                new DirtyRange.Bounds(
                        offsets.logStartOffset(),
                        Math.min(limitOffset(), youngOffset),
                        offsets.logEndOffset(),
                        cleanedOffset,
                        segments.sizeBytes()),
                log.config().compaction(),
                expiryMs));
    }

    /** A damaged replica may lack a marker. An aborted record would then replace the committed value of its key. */
    private boolean awaitsRepair() {
        return isRewritten() || !damagedSegments().isEmpty();
    }

    private boolean isRewritten() {
        return log.health().isRepairRunning()
                || (log.health().isRepairable() && log.health().rebuild().isPresent());
    }

    private boolean needsRoomForRepair(long nowMs) {
        return !isRewritten()
                && !damagedSegments().isEmpty()
                && log.folder().space().isShort(nowMs);
    }

    /** The base offset and the end of each segment that awaits its repair. */
    private NavigableMap<Long, Long> damagedSegments() {
        NavigableMap<Long, Long> damaged = new TreeMap<>();
        for (OffsetRange range : log.health().isRepairable() ? log.health().damage() : List.<OffsetRange>of()) {
            int last = segments.floor(range.toOffset() - 1);
            for (int i = Math.max(0, segments.floor(range.fromOffset())); i <= Math.max(0, last); i++) {
                damaged.put(segments.get(i).baseOffset(), offsets.endOfSegment(i));
            }
        }
        return damaged;
    }

    /** Tells if compaction pauses after a shortage. If the clock was set back, the pause ends early. */
    private boolean isPaused(long nowMs) {
        paused &= nowMs >= pausedMs && nowMs - pausedMs < pauseMs();
        return paused;
    }

    private long pauseMs() {
        return Math.clamp(PAUSE_PER_WORK * (pausedMs - begunMs), PAUSE_MS, PAUSE_MS_MAX);
    }

    /** Makes the next compactions keep the tombstones and markers that other replicas lack. */
    public void keepForReplicas(TombstoneHold lacked) {
        hold = lacked;
    }

    public LogMarks marks() {
        return new LogMarks(log.folder(), offsets, log.health(), log.markFiles(), guard, this);
    }

    /** Begins to compact a range. The task runs step by step on another thread. {@link #take} applies each result. */
    public CompactionTask begin(DirtyRange range, Compaction.Tools tools, long nowMs) {
        return begin(range, tools, log.folder().space()::roomForCompaction, nowMs);
    }

    /** @param roomBytes tells the task how much more its files may take */
    public CompactionTask begin(DirtyRange range, Compaction.Tools tools, LongSupplier roomBytes, long nowMs) {
        return guard.runRepeatable(
                "compacting",
                () -> createTask(
                        range, tools, roomBytes, nowMs, log.environment().expiryMs(nowMs)));
    }

    /** Like {@link #begin}, but acts as if it were {@code timeMs}, whatever the clocks say. */
    public CompactionTask beginAsOf(DirtyRange range, Compaction.Tools tools, long timeMs) {
        hold = new TombstoneHold(hold.copiedOffset(), hold.lackedOffset(), 0);
        return guard.runRepeatable(
                "compacting", () -> createTask(range, tools, log.folder().space()::roomForCompaction, timeMs, timeMs));
    }

    private CompactionTask createTask(
            DirtyRange range, Compaction.Tools tools, LongSupplier roomBytes, long nowMs, long expiryMs)
            throws IOException {
        List<LogSegment> all = segments.view();
        List<SegmentFacts> facts = all.stream().map(LogSegment::facts).toList();
        List<LogSegment> cleanable = all.subList(0, segments.floor(range.firstUncleanableOffset() - 1) + 1);
        Compaction.Plan plan = new Compaction.Plan(
                log.folder().path(),
                facts.subList(0, cleanable.size()),
                range,
                offsets.logStartOffset(),
                binnedOffsets(),
                offsets.highWatermark(),
                facts.stream().filter(segment -> segment.abortedEntries() > 0).toList(),
                new LastRecords(log.producers().snapshot()),
                new Compaction.Rules(
                        log.config().compaction().deleteRetentionMs(),
                        log.config().segments().bytes(),
                        log.config().segments().indexBytes(),
                        log.config().segments().indexIntervalBytes()),
                nowMs,
                expiryMs,
                hold,
                roomBytes,
                damagedSegments());
        begunMs = nowMs;
        plannedDamage = log.health().damage();
        Compaction compaction = new Compaction(plan, tools, log.environment().random());
        running = new CompactionTask(
                log.folder().logDir(), log.folder().partition().toString(), compaction, cleanable);
        return running;
    }

    /** The deleted records in the log's segments that the bin has, or has yet to judge. A purge ends their protection. */
    private LongPredicate binnedOffsets() throws IOException {
        long startOffset = offsets.logStartOffset();
        long baseOffset = segments.first().baseOffset();
        if (log.environment().bin().isEmpty() || startOffset <= baseOffset) {
            return _ -> false;
        }
        long firstOffset = log.folder().disk().list(log.folder().path()).stream()
                .flatMap(name -> BinnedSegment.parse(name).stream())
                .filter(file -> !file.isTrace() && file.endOffset() > baseOffset)
                .mapToLong(BinnedSegment::firstOffset)
                .reduce(offsets.settledStartOffset(), Math::min);
        return offset -> offset >= firstOffset && offset < startOffset;
    }

    /** Applies the result of a step. Returns true if the task has another step. */
    public boolean take(CompactionTask task, CompactionTask.Step step, long nowMs) {
        return guard.runBeside("compacting", () -> apply(task, step, nowMs));
    }

    private boolean apply(CompactionTask task, CompactionTask.Step step, long nowMs) throws IOException {
        switch (step) {
            case CompactionTask.Step.Swap swap -> {
                swap(task, swap.group(), nowMs);
                return true;
            }
            case CompactionTask.Step.Done done -> {
                if (!task.isCancelled()) {
                    cleanedOffset = OptionalLong.of(done.cleanedOffset());
                    LOG.info(
                            "Compacted {} up to offset {}: {}",
                            log.folder().partition(),
                            done.cleanedOffset(),
                            done.count());
                }
            }
            case CompactionTask.Step.Cancelled cancelled ->
                LOG.info(
                        "Cancelled the compaction of {}: the log has changed or is being moved, the disk is full, or the broker stops",
                        log.folder().partition());
            case CompactionTask.Step.Full full -> pause(full.full(), nowMs);
            case CompactionTask.Step.Damaged damaged -> {
                // On a full disk, the next attempt passes over the known damage.
                paused = uncleanable;
                pausedMs = nowMs;
                uncleanable = true;
                LOG.error(
                        "{} is damaged and will not be compacted until it is repaired, or until a restart: {}",
                        log.folder().partition(),
                        damaged.damage().getMessage(),
                        damaged.damage() instanceof CorruptLogException ? null : damaged.damage());
            }
        }
        running = running == task ? null : running;
        return false;
    }

    private void swap(CompactionTask task, Compaction.CleanedGroup group, long nowMs) throws IOException {
        SegmentSwap swap = new SegmentSwap(log, flusher, reader, group.cleaned());
        if (!isStillWanted(task, group) || !mark(group, nowMs)) {
            swap.discard();
            task.cancel();
            return;
        }
        swap.replace(group.replaced().size(), nowMs).ifPresent(shortage -> {
            pause(shortage, nowMs);
            task.cancel();
        });
    }

    private void pause(Throwable shortage, long nowMs) {
        paused = true;
        pausedMs = nowMs;
        LOG.warn(
                "Could not compact {} for lack of disk space, memory or open files. Trying again in {} ms: {}",
                log.folder().partition(),
                pauseMs(),
                shortage.getMessage());
    }

    /** Called when the log is truncated. Cancels a running compaction, since it may use the removed records. */
    public void noteTruncated(long endOffset) {
        cancel();
        // The damage may be gone with the records.
        uncleanable = false;
        formerCleanedOffset = Math.min(formerCleanedOffset, endOffset);
        if (cleanedOffset.isPresent()) {
            cleanedOffset = OptionalLong.of(Math.min(cleanedOffset.getAsLong(), endOffset));
        }
    }

    /** Makes the records from {@code offset} on dirty, since a repair brings back values that they had replaced. */
    public void cleanAgainFrom(long offset) {
        formerCleanedOffset = everCleanedOffset();
        marks().lowerCleaned(offset);
        if (offset < cleanedOffset.orElse(0)) {
            marks().storeUnlisted();
            cleanedOffset = OptionalLong.of(offset);
        }
    }

    /** The cleaned offset as it would be without {@link #cleanAgainFrom}. */
    public long everCleanedOffset() {
        return Math.max(formerCleanedOffset, cleanedOffset.orElse(0));
    }

    public void noteRepaired() {
        uncleanable = false;
    }

    /** Asks a running compaction to end soon. */
    public void cancel() {
        if (running != null) {
            running.cancel();
        }
    }

    /** Returns false if the disk has no room for the mark. */
    private boolean mark(Compaction.CleanedGroup group, long nowMs) throws IOException {
        try {
            marks().beforeSwap(group.removedOffset());
            return true;
        } catch (ShortageException full) {
            pause(full, nowMs);
            return false;
        }
    }

    private boolean isStillWanted(CompactionTask task, Compaction.CleanedGroup group) {
        if (task.isCancelled()
                || running != task
                || isRewritten()
                || (awaitsRepair() && !plannedDamage.equals(log.health().damage()))) {
            return false;
        }
        for (SegmentFacts replaced : group.replaced()) {
            int index = segments.floor(replaced.baseOffset());
            if (index < 0
                    || index >= segments.count() - 1
                    || !task.covers(segments.get(index))
                    || segments.get(index).sizeBytes() != replaced.sizeBytes()) {
                return false;
            }
        }
        return true;
    }
}
