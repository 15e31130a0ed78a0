package io.ottla.broker.mirror.copy;

/**
 * Finds the last moment up to which a mirror has all records of its source. All times are times of day, since a steady
 * clock stands still while the process is frozen. Pure.
 */
final class Lag {
    private static final long NONE = -1;

    private long completeMs;

    /** An end that the source had at {@link #goalMs}, and that the mirror has yet to reach. */
    private long goalOffset = NONE;

    private long goalMs;

    /** @param completeMs a guess, until the source has answered */
    Lag(long completeMs) {
        this.completeMs = completeMs;
    }

    /** Notes that the source ended at {@code sourceEnd} at the time {@code seenMs} or later. */
    void see(long sourceEnd, long seenMs, long ownEnd) {
        if (goalOffset != NONE && ownEnd >= goalOffset) {
            completeMs = goalMs;
            goalOffset = NONE;
        }
        if (ownEnd >= sourceEnd) {
            completeMs = seenMs;
        } else if (goalOffset == NONE) {
            goalOffset = sourceEnd;
            goalMs = seenMs;
        }
    }

    long completeMs() {
        return completeMs;
    }
}
