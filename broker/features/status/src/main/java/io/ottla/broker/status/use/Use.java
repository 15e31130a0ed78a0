package io.ottla.broker.status.use;

import io.ottla.broker.data.use.TopicUses;
import java.util.function.LongUnaryOperator;

/**
 * The use of a topic. Times are in milliseconds since the epoch, or {@link #NONE}.
 *
 * @param knownSinceMs each use from this time on was noted. Without it, the other times may be too early
 */
public record Use(long writeMs, long readMs, long knownSinceMs) {
    public static final long NONE = TopicUses.NEVER;
    public static final Use UNKNOWN = new Use(NONE, NONE, NONE);

    public boolean isKnown() {
        return knownSinceMs != NONE;
    }

    /** True if the topic is known to have had neither a write nor a read after that time. */
    public boolean isUnusedSince(long timeMs) {
        return isKnown() && knownSinceMs <= timeMs && !isUsedSince(timeMs);
    }

    public boolean isUsedSince(long timeMs) {
        long lastMs = Math.max(writeMs, readMs);
        return lastMs != NONE && lastMs > timeMs;
    }

    Use knownSince(long timeMs) {
        return new Use(writeMs, readMs, timeMs);
    }

    /** The same times by a clock that is this far ahead. */
    Use shifted(long aheadMs) {
        LongUnaryOperator shift = timeMs -> timeMs == NONE ? NONE : timeMs + aheadMs;
        return new Use(shift.applyAsLong(writeMs), shift.applyAsLong(readMs), shift.applyAsLong(knownSinceMs));
    }
}
