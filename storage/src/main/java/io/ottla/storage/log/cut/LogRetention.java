package io.ottla.storage.log.cut;

import io.ottla.storage.disk.Preload;
import io.ottla.storage.log.OffsetRange;
import io.ottla.storage.log.TierConfig;
import io.ottla.storage.log.append.LogAppender;
import io.ottla.storage.log.read.ColdReads;
import io.ottla.storage.log.state.LogGuard;
import io.ottla.storage.log.state.LogOffsets;
import io.ottla.storage.log.state.LogPreloads;
import io.ottla.storage.log.state.LogState;
import io.ottla.storage.log.state.ProducerReplay;
import io.ottla.storage.log.state.Segments;
import io.ottla.storage.producer.ProducerSnapshot;
import io.ottla.storage.retention.Retention;
import io.ottla.storage.segment.CorruptLogException;
import io.ottla.storage.segment.LogSegment;
import io.ottla.storage.segment.SegmentAge;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the oldest segments of a log. A tiered log deletes only those that are uploaded or lie before its start, and
 * keeps its start. Made for one step, on the log's thread.
 */
public final class LogRetention {
    /** The most segments that one step deletes. Renaming their files takes some milliseconds. */
    public static final int STEP_SEGMENTS = 64;

    /** The default of {@code message.timestamp.after.max.ms}. Clocks may differ by this much. */
    private static final long AHEAD_MS_MAX = 3_600_000;

    private static final String DOING = "deleting old segments of";
    private static final Logger LOG = LoggerFactory.getLogger(LogRetention.class);

    private final LogCutter cutter;
    private final LogState log;
    private final Segments segments;
    private final LogOffsets offsets;
    private final LogGuard guard;
    private final LogAppender appender;
    private final LogTruncation truncation;
    private final ColdReads coldReads;
    private boolean isStepFull;

    /** The choice of the segments that a log without a bucket deletes. */
    private interface Choice {
        int count() throws IOException;
    }

    public LogRetention(LogCutter cutter, ColdReads coldReads) {
        this.cutter = cutter;
        this.log = cutter.log;
        this.segments = log.segments();
        this.offsets = log.offsets();
        this.guard = cutter.guard;
        this.appender = cutter.appender;
        this.truncation = cutter.truncation;
        this.coldReads = coldReads;
    }

    /**
     * Deletes what {@code retention.ms}, {@code retention.bytes} and the log's start allow. Starts a new segment if all
     * segments have to be deleted. Returns the number of deleted segments. See {@link #isUnfinished}.
     */
    public int apply(long nowMs) {
        return run(() -> expired(nowMs), nowMs);
    }

    /** Like {@link #apply}, but leaves the log's start where it is. A follower gives up only what its leader has. */
    public int applyAsFollower(long nowMs) {
        return run(() -> closedBeforeStart(nowMs), nowMs);
    }

    /** The pages that {@link #apply} will use. Empty if no segment has expired, or the disk needs room at once. */
    public Optional<Preload> preload(long nowMs) {
        return guard.runRepeatable(DOING, () -> {
            int due = count(log, retention(), STEP_SEGMENTS, nowMs);
            boolean confirms = due > 0 && log.health().isRepairable() && !usesBucket();
            return preloadOf(confirms ? Math.min(due, dueAtAnyAge(retention(), nowMs)) : due, due, nowMs);
        });
    }

    /** Like {@link #preload}, for {@link #applyAsFollower}. */
    public Optional<Preload> preloadAsFollower(long nowMs) {
        int due = segmentsBeforeStart();
        return preloadOf(due, due, nowMs);
    }

    /** @param unread the number of the {@code due} segments that go without a look at their records */
    private Optional<Preload> preloadOf(int unread, int due, long nowMs) {
        return due == 0 || log.folder().space().isShort(nowMs)
                ? Optional.empty()
                : Optional.of(
                        new LogPreloads(log.folder()).ofDeletion(segments.view().subList(unread, due)));
    }

    /**
     * The highest timestamp of the oldest segment, if it lies so far ahead that it holds up retention by age. Call this
     * after {@link #apply}, which has read that timestamp if it matters.
     */
    public OptionalLong futureTimestamp(long nowMs) {
        Retention retention = usesBucket() ? log.config().tier().localRetention() : retention();
        if (retention.retentionMs() < 0
                || log.status().isTruncating()
                || !segments.get(0).knowsMaxTimestamp()) {
            return OptionalLong.empty();
        }
        long timestamp = guard.runRepeatable(DOING, segments.get(0)::maxTimestamp);
        return timestamp > nowMs + AHEAD_MS_MAX ? OptionalLong.of(timestamp) : OptionalLong.empty();
    }

    /** True if the step has ended at its limit, so that another one should follow soon. */
    public boolean isUnfinished() {
        return isStepFull;
    }

    /** Closes the active segment, unless batches are staged or the disk has no room for the next one. */
    public void rollIfIdle(long nowMs) {
        if (!log.status().isTruncating()) {
            guard.runRepeatable("rolling", () -> appender.rollAtEnd(nowMs));
        }
    }

    /** True if one step cannot delete all segments before {@code offset}. */
    public boolean needsStepsUpTo(long offset) {
        return segments.floor(offset) > STEP_SEGMENTS;
    }

    /** True if a closed segment lies wholly before the log's start. */
    public boolean hasSegmentBeforeStart() {
        return segments.floor(offsets.logStartOffset()) > 0;
    }

    /** Batches that wait for a slow disk stay staged, even after a shortage. */
    private int run(Choice choice, long nowMs) {
        isStepFull = false;
        if (log.status().isTruncating()) {
            return 0;
        }
        new LogCuts(cutter, coldReads).expire(nowMs);
        if (cutter.compactor.isRunning()) {
            // Deleting segments would cancel the compaction, and a large log might never be compacted. After the
            // compaction, retention is applied again.
            return 0;
        }
        cutter.reader.forget();
        boolean isDiskSlow = appender.writer().background() != null;
        if (!isDiskSlow) {
            guard.runOrTakeBack(DOING, () -> {
                appender.write();
                return null;
            });
        }
        int count = guard.runRepeatable(
                DOING, () -> usesBucket() ? expiredLocally(log, STEP_SEGMENTS, nowMs) : choice.count());
        LogGuard.Step<Integer> deletion = () -> delete(count, nowMs);
        return isDiskSlow ? guard.runRepeatable(DOING, deletion) : guard.runOrTakeBack(DOING, deletion);
    }

    private int delete(int count, long nowMs) throws IOException {
        int deleted = usesBucket() ? freeDisk(Math.min(STEP_SEGMENTS, count), nowMs) : deleteRecords(count, nowMs);
        // A step may hold its last segment back, for a hole at its end.
        isStepFull = deleted >= STEP_SEGMENTS - 1;
        return deleted;
    }

    private boolean usesBucket() {
        TierConfig tier = log.config().tier();
        return tier.isEnabled() && (!tier.isCopyDisabled() || offsets.hasRemotePart());
    }

    /** First closes the active segment if the start lies in it. It would keep what the leader has deleted until it is full. */
    private int closedBeforeStart(long nowMs) throws IOException {
        LogSegment active = segments.active();
        if (offsets.logStartOffset() > active.baseOffset() && active.sizeBytes() > 0) {
            appender.rollAtEnd(nowMs);
        }
        return segmentsBeforeStart();
    }

    private int segmentsBeforeStart() {
        return Math.clamp(segments.floor(offsets.logStartOffset()), 0, STEP_SEGMENTS);
    }

    private Retention retention() {
        return log.config().cleanup().deletes() ? log.config().retention() : Retention.FOREVER;
    }

    private int expired(long nowMs) throws IOException {
        Retention retention = retention();
        int due = count(log, retention, STEP_SEGMENTS, nowMs);
        if (!log.health().isRepairable()) {
            return due;
        }
        int count = due > 0 ? confirmed(due, retention, nowMs) : 0;
        if (count >= STEP_SEGMENTS - 1) {
            // Only the last step of a round tells if the high watermark stands still.
            return count;
        }
        // A busy log always has an uncommitted end. If its records have old timestamps, consumers are still reading
        // them.
        boolean standsStill = offsets.noteRetentionRound();
        if (count < segments.count()
                && (standsStill || log.folder().space().isShort(nowMs))
                && isExpiredButUncommitted(count, retention, nowMs)) {
            truncation.startAt(offsets.highWatermark());
        }
        return count;
    }

    /**
     * Tells if only its uncommitted end keeps a segment from expiring. Followers on full disks cannot copy that end until
     * they may delete the records before it.
     */
    private boolean isExpiredButUncommitted(int index, Retention retention, long nowMs) throws IOException {
        LogSegment segment = segments.get(index);
        long committed = offsets.highWatermark();
        long endOffset = offsets.endOfSegment(index);
        if (retention.retentionMs() < 0
                || log.health().isDamaged()
                || limitOf(log) < committed
                || committed <= Math.max(segment.baseOffset(), offsets.logStartOffset())
                || committed >= endOffset) {
            return false;
        }
        long oldestKeptMs = log.environment().expiryMs(nowMs) - retention.retentionMs();
        if (segment.newestMs() < oldestKeptMs) {
            confirmNewest(index, nowMs);
        }
        return Math.max(segment.newestMs(), log.marks().arrivals().timeMsAt(committed - 1)) < oldestKeptMs;
    }

    private void confirmNewest(int index, long nowMs) throws IOException {
        try {
            new SegmentAge(segments.get(index)).confirm(offsets.endOfSegment(index), nowMs);
        } catch (NoSuchFileException | CorruptLogException unreadable) {
            LOG.debug(
                    "The time index alone tells the age of a segment of {}",
                    log.folder().partition(),
                    unreadable);
        }
    }

    private int deleteRecords(int wanted, long nowMs) throws IOException {
        int count = wanted == segments.count() && !appender.rollAtEnd(nowMs) ? wanted - 1 : wanted;
        if (count > 0) {
            truncation.startAt(segments.get(count).baseOffset());
        }
        Optional<Binning> binning = dueBinning(nowMs);
        if (binning.isPresent()) {
            if (count > 0) {
                truncation.binFirst(count, binning.get(), nowMs);
            }
            binning.get().end(nowMs);
        } else if (count > 0) {
            truncation.deleteFirst(count, nowMs);
        }
        if (!hasSegmentBeforeStart()) {
            offsets.settleStart(offsets.logStartOffset());
        }
        return count;
    }

    /**
     * Asks the bin about the records that were deleted since the last step. Returns true if it wants them, and the next
     * step then keeps them. If it refuses, it is not asked again, so it does not get them when it is turned on later.
     */
    public boolean offerToBin(long nowMs) {
        if (usesBucket() || log.status().isTruncating()) {
            return false;
        }
        boolean isWanted = guard.runRepeatable(DOING, () -> dueBinning(nowMs).isPresent());
        if (!isWanted) {
            withholdFromBin(offsets.logStartOffset());
        }
        return isWanted;
    }

    /** From now on, the bin gets none of the deleted records before {@code offset}. */
    public void withholdFromBin(long offset) {
        offsets.settleStart(Math.min(offset, offsets.logStartOffset()));
    }

    private Optional<Binning> dueBinning(long nowMs) throws IOException {
        Optional<Binning> binning = log.environment().bin().map(bin -> new Binning(log, bin));
        return binning.isPresent() && binning.get().isDue(nowMs) ? binning : Optional.empty();
    }

    /**
     * Checks the segments that would go only for their age. Followers take over the log's start, so a fault of this
     * disk would delete records on all replicas.
     */
    private int confirmed(int count, Retention retention, long nowMs) throws IOException {
        int atAnyAge = dueAtAnyAge(retention, nowMs);
        for (int i = atAnyAge; i < count; i++) {
            confirmNewest(i, nowMs);
        }
        int expired = count(log, retention, STEP_SEGMENTS, nowMs);
        // Missing records may be as young as the segment after them.
        boolean endsInHole = expired > atAnyAge
                && expired < segments.count()
                && segments.get(expired).sizeBytes() > 0
                && log.health().damage().stream()
                        .anyMatch(range -> range.contains(offsets.endOfSegment(expired - 1) - 1));
        return endsInHole ? expired - 1 : expired;
    }

    private int dueAtAnyAge(Retention retention, long nowMs) throws IOException {
        return count(log, new Retention(-1, retention.retentionBytes()), STEP_SEGMENTS, nowMs);
    }

    private int freeDisk(int expired, long nowMs) throws IOException {
        // Below the recovery point, the segments' leader epochs are on disk.
        int dispensable = Math.max(
                0,
                segments.floor(
                        Math.max(offsets.logStartOffset(), Math.min(offsets.tieredOffset(), offsets.recoveryPoint()))));
        int count = Math.min(expired, dispensable);
        boolean isActiveNext = expired == segments.count() && count == expired - 1;
        if (count > 0) {
            secureSnapshot(segments.get(count).baseOffset());
            truncation.deleteFirst(count, nowMs);
        }
        // Only closed segments are uploaded, and an idle log has no append that would close one.
        LogSegment active = segments.active();
        if (active.sizeBytes() > 0
                && (isActiveNext || nowMs - active.createdMs() > log.config().segmentMsMax() - active.rollJitterMs())) {
            appender.rollAtEnd(nowMs);
        }
        return count;
    }

    /** The first segment's snapshot alone tells a recovery where the transactions began that reach into this segment. */
    private void secureSnapshot(long offset) throws IOException {
        if (offset <= offsets.logStartOffset()) {
            return;
        }
        ProducerSnapshot producers = ProducerReplay.stateAt(log, offset);
        if (log.snapshots().has(offset)) {
            log.snapshots().force(offset);
        } else {
            log.snapshots().replace(offset, producers);
        }
    }

    /** The number of oldest segments that a tiered log gives up once they are uploaded. Damaged ones go early. */
    public static int expiredLocally(LogState log, int countMax, long nowMs) throws IOException {
        int expired = count(log, log.config().tier().localRetention(), countMax, nowMs);
        int committed = log.segments().floor(limitOf(log));
        for (OffsetRange damage : log.health().damage()) {
            int throughDamage = log.segments().floor(damage.toOffset() - 1) + 1;
            if (throughDamage <= committed
                    && log.offsets().endOfSegment(throughDamage - 1)
                            <= log.offsets().tieredOffset()) {
                expired = Math.max(expired, throughDamage);
            }
        }
        return expired;
    }

    private static int count(LogState log, Retention retention, int countMax, long nowMs) throws IOException {
        return retention.count(
                log.segments().view(),
                log.segments().sizeBytes(),
                new Retention.Bounds(
                        log.offsets().logStartOffset(),
                        limitOf(log),
                        log.offsets().logEndOffset()),
                log.marks().arrivals(),
                countMax,
                log.environment().expiryMs(nowMs));
    }

    private static long limitOf(LogState log) {
        return Math.min(
                log.offsets().highWatermark(),
                Math.max(log.offsets().heldOffset(), log.offsets().logStartOffset()));
    }
}
