package io.ottla.storage.log;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The state of a {@code LogHealth} at one moment, for other threads and for the disk. */
public record LogCondition(LogTrust trust, List<OffsetRange> damage) {
    public static final LogCondition SOUND = new LogCondition(LogTrust.SURE, List.of());

    /** The condition of a log that was just created. */
    public static final LogCondition NEW = new LogCondition(LogTrust.SHORT, List.of());

    public boolean isSound() {
        return trust == LogTrust.SURE && damage.isEmpty();
    }

    /**
     * Adds the offsets that a rebuild has yet to reach, as a range without an end. Release 1.2.0 knows no rebuilds, and
     * repairs that range as damage.
     */
    public LogCondition withRebuild(Rebuild progress) {
        return new LogCondition(
                trust,
                Stream.concat(damage.stream(), Stream.of(new OffsetRange(progress.nextOffset(), Long.MAX_VALUE)))
                        .sorted(Comparator.comparingLong(OffsetRange::fromOffset))
                        .toList());
    }

    /** The ranges that are truly damaged. */
    public List<OffsetRange> withoutRebuild() {
        return damage.stream()
                .filter(range -> range.toOffset() < Long.MAX_VALUE)
                .toList();
    }

    public LogCondition atMost(LogTrust limit) {
        return new LogCondition(trust.atMost(limit), damage);
    }
}
