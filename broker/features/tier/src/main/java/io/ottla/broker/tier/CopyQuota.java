package io.ottla.broker.tier;

import io.ottla.broker.net.dispatch.quota.TokenBucket;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;

/** Limits the rate of all uploads together. A part may go once the earlier parts are paid for. Safe from any thread. */
final class CopyQuota {
    private static final long SECOND_MS = 1_000;

    private final LongSupplier steadyMs;
    private final AtomicReference<TokenBucket> credit;
    private volatile long bytesPerSecond = Long.MAX_VALUE;

    CopyQuota(LongSupplier steadyMs) {
        this.steadyMs = steadyMs;
        credit = new AtomicReference<>(new TokenBucket(0, steadyMs.getAsLong()));
    }

    void limit(long newBytesPerSecond) {
        bytesPerSecond = newBytesPerSecond;
    }

    /** Charges a part and returns 0, or returns the pause before the next try. It is short, since the rate may change. */
    long charge(long bytes) {
        double rate = (double) bytesPerSecond;
        while (true) {
            TokenBucket before = credit.get();
            // Idle time earns the bytes of one second at most.
            TokenBucket refilled = before.refilled(rate, SECOND_MS, steadyMs.getAsLong());
            if (refilled.isOverdrawn()) {
                return Math.min(SECOND_MS, refilled.debtMs(rate));
            }
            if (credit.compareAndSet(before, refilled.minus((double) bytes))) {
                return 0;
            }
        }
    }
}
