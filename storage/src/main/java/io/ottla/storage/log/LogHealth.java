package io.ottla.storage.log;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * How far a log can be trusted, and which of its offsets are damaged or missing. Belongs to the log's thread. The log
 * forgets damage together with the records: when it is truncated, or when its start passes them.
 */
public final class LogHealth {
    private LogTrust trust = LogTrust.SURE;
    private List<OffsetRange> damage = List.of();

    public LogTrust trust() {
        return trust;
    }

    public void mark(LogTrust trust) {
        this.trust = trust;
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
        List<OffsetRange> all = new ArrayList<>();
        long from = fromOffset;
        long to = toOffset;
        for (OffsetRange known : damage) {
            if (known.toOffset() < fromOffset || known.fromOffset() > toOffset) {
                all.add(known);
            } else {
                from = Math.min(from, known.fromOffset());
                to = Math.max(to, known.toOffset());
            }
        }
        all.add(new OffsetRange(from, to));
        all.sort(Comparator.comparingLong(OffsetRange::fromOffset));
        boolean isNews = !all.equals(damage);
        damage = List.copyOf(all);
        return isNews;
    }

    /** Forgets the damage outside these offsets. */
    void keepWithin(long logStartOffset, long logEndOffset) {
        List<OffsetRange> before = damage;
        damage = List.of();
        for (OffsetRange range : before) {
            noteDamage(Math.max(range.fromOffset(), logStartOffset), Math.min(range.toOffset(), logEndOffset));
        }
    }
}
