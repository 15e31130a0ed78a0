package io.ottla.broker.tier;

import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;

/** Limits the rate of all uploads together. A part may go once the earlier parts are paid for. Safe from any thread. */
final class CopyQuota {
    private static final double SECOND_MS = 1_000;

    private final LongSupplier steadyMs;
    private final AtomicReference<Debt> debt;
    private volatile long bytesPerSecond = Long.MAX_VALUE;

    private record Debt(double bytes, long atMs) {}

    CopyQuota(LongSupplier steadyMs) {
        this.steadyMs = steadyMs;
        debt = new AtomicReference<>(new Debt(0, steadyMs.getAsLong()));
    }

    void limit(long newBytesPerSecond) {
        bytesPerSecond = newBytesPerSecond;
    }

    /** Charges a part and returns 0, or returns the pause before the next try. It is short, since the rate may change. */
    long charge(long bytes) {
        double rate = (double) bytesPerSecond;
        while (true) {
            Debt before = debt.get();
            long nowMs = steadyMs.getAsLong();
            // Idle time earns the bytes of one second at most.
            double owed = Math.max(-rate, before.bytes() - rate * (nowMs - before.atMs()) / SECOND_MS);
            if (owed > 0) {
                return (long) Math.ceil(Math.min(1, owed / rate) * SECOND_MS);
            }
            if (debt.compareAndSet(before, new Debt(owed + bytes, nowMs))) {
                return 0;
            }
        }
    }
}
