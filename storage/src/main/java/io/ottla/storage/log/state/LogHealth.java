package io.ottla.storage.log.state;

import io.ottla.storage.log.LogCondition;
import io.ottla.storage.log.LogTrust;
import io.ottla.storage.log.OffsetRange;
import io.ottla.storage.log.Rebuild;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/**
 * How far a log can be trusted, and which of its offsets are damaged or missing. Belongs to the log's thread. The log
 * forgets damage together with the records: when it is truncated, or when its start passes them.
 */
public final class LogHealth {
    private LogTrust trust;
    private List<OffsetRange> damage;

    /** The part of the damage that no later read can clear. The rest consists of read errors. */
    private List<OffsetRange> lasting;

    private List<OffsetRange> doubtedGaps = List.of();
    private long hiddenEndOffset;
    private boolean isRepairRunning;
    private Optional<Rebuild> rebuild = Optional.empty();

    /** Null for a log without other replicas. */
    private Runnable onChange;

    public LogHealth(LogCondition condition) {
        this.trust = condition.trust();
        this.damage = condition.withoutRebuild();
        this.lasting = damage;
    }

    /** Calls {@code listener} after each change. From now on, the log also keeps a list of its segments. */
    public void watch(Runnable listener) {
        onChange = listener;
    }

    /** True once the log is {@link #watch watched}. Other replicas may then repair its losses. */
    public boolean isRepairable() {
        return onChange != null;
    }

    /** The facts for the next start. It tries again where the disk has only refused to read. */
    public LogCondition condition() {
        LogCondition condition = new LogCondition(trust, lasting);
        return rebuild.map(condition::withRebuild).orElse(condition);
    }

    public LogTrust trust() {
        return trust;
    }

    public void mark(LogTrust trust) {
        change(trust, damage, lasting);
    }

    /** Lowers the trust to {@code limit}, unless it is lower already. */
    public void markAtMost(LogTrust limit) {
        mark(trust.atMost(limit));
    }

    /** The damaged ranges, ascending and apart from each other. The list is immutable. */
    public List<OffsetRange> damage() {
        return damage;
    }

    public boolean isDamaged() {
        return !damage.isEmpty();
    }

    /** Notes damage up to {@code toOffset}, which is excluded. Returns false if no offset of it is news. */
    public boolean noteDamage(long fromOffset, long toOffset) {
        if (fromOffset >= toOffset) {
            return false;
        }
        OffsetRange range = new OffsetRange(fromOffset, toOffset);
        List<OffsetRange> before = damage;
        change(trust, range.addedTo(damage), range.addedTo(lasting));
        return !damage.equals(before);
    }

    /** Like {@link #noteDamage}, for records that the disk has refused to read. */
    public boolean noteReadError(OffsetRange range) {
        return change(trust, range.addedTo(damage), lasting);
    }

    /** The damage without the {@link #readErrors}. */
    public List<OffsetRange> lastingDamage() {
        return lasting;
    }

    /** The damaged ranges that may prove intact when they are read again, ascending. */
    public List<OffsetRange> readErrors() {
        List<OffsetRange> rest = damage;
        for (OffsetRange range : lasting) {
            rest = range.removedFrom(rest);
        }
        return rest;
    }

    /** Takes back the read errors at these offsets, which were read and found intact. */
    public void noteReadable(OffsetRange range) {
        List<OffsetRange> rest = range.removedFrom(damage);
        for (OffsetRange stays : lasting) {
            rest = stays.addedTo(rest);
        }
        change(trust, rest, lasting);
    }

    /** True while a repair writes a segment, even if the damage is gone meanwhile. Compaction would use the same files. */
    public boolean isRepairRunning() {
        return isRepairRunning;
    }

    public void noteRepairRuns(boolean runs) {
        isRepairRunning = runs;
    }

    public void noteRepaired(OffsetRange repaired) {
        change(trust, repaired.removedFrom(damage), repaired.removedFrom(lasting));
    }

    /** The repair that writes many segments again. Until its end, the producers' state may be wrong. */
    public Optional<Rebuild> rebuild() {
        return rebuild;
    }

    public void noteRebuild(Optional<Rebuild> progress) {
        rebuild = progress;
        if (onChange != null) {
            onChange.run();
        }
    }

    /**
     * The gaps between segments that nothing explains, ascending. A segment may be lost, or the records never existed, as
     * in a restored log. Only other replicas can tell.
     */
    public List<OffsetRange> doubtedGaps() {
        return doubtedGaps;
    }

    public void doubt(List<OffsetRange> gaps) {
        doubtedGaps = List.copyOf(gaps);
    }

    public void endDoubt(OffsetRange gap) {
        doubtedGaps = doubtedGaps.stream().filter(other -> !other.equals(gap)).toList();
    }

    /** Notes that the producers' state was read from the log. Damage that appears later hides nothing from it. */
    public void noteProducersRebuilt() {
        hiddenEndOffset = Math.max(
                Math.max(endOf(damage), endOf(doubtedGaps)),
                rebuild.map(Rebuild::nextOffset).orElse(0L));
    }

    private static long endOf(List<OffsetRange> ranges) {
        return ranges.isEmpty() ? 0 : ranges.getLast().toOffset();
    }

    /** The producers' state may lack damaged batches below this offset; 0 if it lacks none. */
    public long hiddenEndOffset() {
        boolean hides = rebuild.isPresent()
                || !doubtedGaps.isEmpty()
                || (isDamaged() && damage.getFirst().fromOffset() < hiddenEndOffset);
        return hides ? hiddenEndOffset : 0;
    }

    /** True if the producers' state was read while the log was damaged, even if it is repaired since. */
    public boolean hasHiddenBatches() {
        return hiddenEndOffset > 0;
    }

    /** True if the log is damaged, has a gap in doubt, or is being rebuilt. */
    public boolean mayLackRecords() {
        return isDamaged() || !doubtedGaps.isEmpty() || rebuild.isPresent();
    }

    /** True if offsets from {@code fromOffset} to before {@code toOffset} are damaged, in doubt, or not rebuilt yet. */
    public boolean mayLackRecords(long fromOffset, long toOffset) {
        return rebuild.filter(progress -> progress.nextOffset() < toOffset).isPresent()
                || Stream.concat(damage.stream(), doubtedGaps.stream())
                        .anyMatch(range -> range.fromOffset() < toOffset && range.toOffset() > fromOffset);
    }

    /** Forgets the damage and the doubts outside these offsets. */
    public void keepWithin(long logStartOffset, long logEndOffset) {
        for (OffsetRange gap : doubtedGaps) {
            if (gap.toOffset() <= logStartOffset || gap.fromOffset() >= logEndOffset) {
                endDoubt(gap);
            }
        }
        rebuild = rebuild.map(progress -> progress.within(logStartOffset, logEndOffset));
        change(trust, within(damage, logStartOffset, logEndOffset), within(lasting, logStartOffset, logEndOffset));
    }

    /**
     * Like {@link #keepWithin}, but the listener hears of the change only from the returned task. A truncation runs the
     * task once its files have followed, since a kill could bring the damaged records back until then.
     */
    public Runnable keepWithinAndReportLater(long logStartOffset, long logEndOffset) {
        Runnable listener = onChange;
        AtomicBoolean hasChanged = new AtomicBoolean();
        onChange = () -> hasChanged.set(true);
        keepWithin(logStartOffset, logEndOffset);
        onChange = listener;
        return listener != null && hasChanged.get() ? listener : () -> {};
    }

    private static List<OffsetRange> within(List<OffsetRange> ranges, long logStartOffset, long logEndOffset) {
        List<OffsetRange> kept = new ArrayList<>();
        for (OffsetRange range : ranges) {
            long from = Math.max(range.fromOffset(), logStartOffset);
            long to = Math.min(range.toOffset(), logEndOffset);
            if (from < to) {
                kept.add(new OffsetRange(from, to));
            }
        }
        return kept;
    }

    private boolean change(LogTrust newTrust, List<OffsetRange> newDamage, List<OffsetRange> newLasting) {
        if (newTrust == trust && newDamage.equals(damage) && newLasting.equals(lasting)) {
            return false;
        }
        trust = newTrust;
        damage = List.copyOf(newDamage);
        lasting = List.copyOf(newLasting);
        if (onChange != null) {
            onChange.run();
        }
        return true;
    }
}
