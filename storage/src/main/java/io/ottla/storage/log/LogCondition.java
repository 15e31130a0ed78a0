package io.ottla.storage.log;

import java.util.List;

/** The state of a {@code LogHealth} at one moment, for other threads and for the disk. */
public record LogCondition(LogTrust trust, List<OffsetRange> damage) {
    public static final LogCondition SOUND = new LogCondition(LogTrust.SURE, List.of());

    /** The condition of a log that was just created. */
    public static final LogCondition NEW = new LogCondition(LogTrust.SHORT, List.of());

    public boolean isSound() {
        return trust == LogTrust.SURE && damage.isEmpty();
    }

    public LogCondition atMost(LogTrust limit) {
        return new LogCondition(trust.atMost(limit), damage);
    }
}
