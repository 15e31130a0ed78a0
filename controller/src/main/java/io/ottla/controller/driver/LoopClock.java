package io.ottla.controller.driver;

import io.ottla.controller.Pauses;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * The time of day for the controller's thread. Reports the time that timeouts have to skip: changes of the clock, and
 * {@link Pauses} of the thread. Owned by that thread.
 */
final class LoopClock {
    private final LongSupplier clockMs;
    private final LongSupplier steadyNs;
    private final LongConsumer skip;
    private final ClockChanges changes;
    private final Pauses pauses;

    /** @param skip gets the milliseconds to skip. They are negative if the clock was set back */
    LoopClock(LongSupplier clockMs, LongSupplier steadyNs, LongConsumer skip) {
        this.clockMs = clockMs;
        this.steadyNs = steadyNs;
        this.skip = skip;
        this.changes = new ClockChanges(clockMs.getAsLong(), steadyMs());
        this.pauses = new Pauses(steadyMs());
    }

    /** Reads the time of day. */
    long read() {
        return readAfterSleep(0);
    }

    /** Reads the time of day, after a sleep that was to take {@code sleepMs} at most. */
    long readAfterSleep(long sleepMs) {
        long nowMs = clockMs.getAsLong();
        long steadyMs = steadyMs();
        long skippedMs = changes.setByMs(nowMs, steadyMs) + pauses.pausedMs(steadyMs, sleepMs);
        if (skippedMs != 0) {
            skip.accept(skippedMs);
        }
        return nowMs;
    }

    private long steadyMs() {
        return TimeUnit.NANOSECONDS.toMillis(steadyNs.getAsLong());
    }
}
