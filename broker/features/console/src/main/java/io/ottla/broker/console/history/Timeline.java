package io.ottla.broker.console.history;

/**
 * The time of the history. It begins as the time of day, and then follows the steady clock. So it never goes back, and
 * a clock that is set back only changes the labels of the points.
 *
 * <p>A jump forward is followed, and leaves a gap. It looks the same as a laptop's sleep, in which the steady clock
 * stands still.
 */
final class Timeline {
    /** The two clocks are read one after the other, and a pause of the JVM may come between. */
    private static final long JUMP_MS_MIN = 5_000;

    /** The time of the history minus the steady time. */
    private long offsetMs;

    /** The time of day minus the time of the history; zero or negative. */
    private long labelShiftMs;

    Timeline(long steadyMs, long timeOfDayMs) {
        offsetMs = timeOfDayMs - steadyMs;
    }

    /** Returns the present time of the history. */
    long advance(long steadyMs, long timeOfDayMs) {
        long jumpMs = timeOfDayMs - labelOf(steadyMs + offsetMs);
        if (Math.abs(jumpMs) >= JUMP_MS_MIN) {
            // A jump forward first undoes the earlier jumps back.
            long shiftMs = labelShiftMs + jumpMs;
            offsetMs += Math.max(0, shiftMs);
            labelShiftMs = Math.min(0, shiftMs);
        }
        return steadyMs + offsetMs;
    }

    /** The time of day that the present clock gives to a time of the history. */
    long labelOf(long historyMs) {
        return historyMs + labelShiftMs;
    }
}
