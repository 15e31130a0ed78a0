package io.ottla.broker.control.clock;

import java.util.function.LongSupplier;

/**
 * Gives the time for deletions to a node without a broker, which asks no other node. It trusts the
 * clock with which it starts, and accepts a jump only after a wait. Used by one thread at a time.
 */
public final class LoneClock {
    private final ClockJudge judge = new ClockJudge(ClockMemory.NONE, 0);
    private final LongSupplier ownMs;
    private final LongSupplier steadyMs;

    /** @param ownMs the time of day by the machine's clock */
    public LoneClock(LongSupplier ownMs, LongSupplier steadyMs) {
        this.ownMs = ownMs;
        this.steadyMs = steadyMs;
        long startMs = steadyMs.getAsLong();
        judge.judge(ownMs.getAsLong() - startMs, Testimony.NOBODY, startMs);
    }

    /** Returns the time by which old data may be deleted. */
    public long expiryMs() {
        long nowSteadyMs = steadyMs.getAsLong();
        long readMs = ownMs.getAsLong();
        return judge.judge(readMs - nowSteadyMs, Testimony.NOBODY, nowSteadyMs).expiryMs(readMs, nowSteadyMs);
    }
}
