package io.ottla.controller;

/**
 * Measures the time in which a loop could not listen to others: its process was stopped, got no processor, or waited
 * for a disk. That time must not count against the sessions of others, whose heartbeats may lie unread.
 *
 * <p>The loop asks once in each turn, and sleeps only briefly in between. It was paused if it comes back late. A little
 * of each pause still counts, so that even a loop that is always late notices a silent node in the end. Used by one
 * thread at a time.
 */
public final class Pauses {
    /** The longest that the loop may sleep. A pause that ends during a sleep goes unnoticed. */
    public static final long SLEEP_MAX_MS = 500;

    /** The time that a turn may take without being a pause. */
    private static final long TURN_MS = 100;

    /**
     * After an absence this long, the sleep counts as a part of the pause, which may have begun with it. After shorter
     * ones it does not. Otherwise a loop that is always a little late would hardly see time pass.
     */
    private static final long LONG_ABSENCE_MS = 1_000;

    /**
     * Of slow turns with no sleep between them, each counts more than the one before, up to this time. Such a loop is
     * slow, not paused, and still reads its messages in each turn. Nine seconds pass for it in 20 turns at most.
     */
    private static final long SLOW_TURN_MS = 500;

    private long lastMs;
    private long countedMs = TURN_MS;

    /** @param steadyMs the time by a clock that never jumps */
    public Pauses(long steadyMs) {
        this.lastMs = steadyMs;
    }

    /**
     * Returns the length of the pause since the last call; usually 0.
     *
     * @param sleepMs the longest that the loop meant to sleep since then
     */
    public long pausedMs(long steadyMs, long sleepMs) {
        long absenceMs = steadyMs - lastMs;
        lastMs = steadyMs;
        if (sleepMs > 0) {
            countedMs = TURN_MS;
            return Math.max(0, absenceMs - TURN_MS - (absenceMs < LONG_ABSENCE_MS ? sleepMs : 0));
        }
        long pausedMs = Math.max(0, absenceMs - countedMs);
        if (pausedMs > 0) {
            countedMs = Math.min(countedMs + TURN_MS, SLOW_TURN_MS);
        }
        return pausedMs;
    }
}
