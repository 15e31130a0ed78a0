package io.ottla.storage.job;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

/**
 * Times the Produce requests of a node, and gives the result to each {@link DiskShare} four times a second. A request's
 * time includes its waits for a core, for the disk and for followers. So a leader also slows the history that it sends
 * to an overloaded follower.
 *
 * <p>Any thread may call it. It has no timer: the first caller after the end of a window evaluates it.
 */
public final class FreshRequests {
    private static final long WINDOW_MS = 250;

    /** After so long without a request, background work has no limit. */
    private static final long SILENCE_MS = 3_000;

    private static final long NONE = -1;
    private static final long BEING_EVALUATED = Long.MAX_VALUE;

    private final AtomicLong windowEndMs = new AtomicLong(WINDOW_MS);
    private final AtomicLong slowestMs = new AtomicLong(NONE);
    private final LongAdder producedBytes = new LongAdder();
    private final Queue<DiskShare> shares = new ConcurrentLinkedQueue<>();

    /** The state of a disk that has had no work yet. It knows the usual latency. */
    private volatile BackgroundRate ofIdleDisk = BackgroundRate.INITIAL;

    private volatile LongSupplier steadyMs = () -> 0;
    private volatile LongSupplier timeOfDayMs = () -> 0;

    /** Owned by the thread that evaluates. */
    private long lastHeardMs;

    /** Starts the timing. Without this call, the time stands still, and no work is held back. */
    public void timeBy(LongSupplier steadyClockMs, LongSupplier clockOfDayMs) {
        long startMs = steadyClockMs.getAsLong();
        steadyMs = () -> steadyClockMs.getAsLong() - startMs;
        timeOfDayMs = clockOfDayMs;
    }

    /** The time since {@link #timeBy}, which is the same for all threads. */
    public long steadyMs() {
        return steadyMs.getAsLong();
    }

    /** @param receivedAtMs the time of day at which the request arrived */
    public void answered(long receivedAtMs, int bytes) {
        evaluateIfDue(steadyMs());
        long tookMs = Math.max(0, timeOfDayMs.getAsLong() - receivedAtMs);
        if (tookMs > slowestMs.get()) {
            slowestMs.accumulateAndGet(tookMs, Math::max);
        }
        producedBytes.add(bytes);
    }

    DiskShare newShare() {
        DiskShare share = new DiskShare(this, ofIdleDisk);
        shares.add(share);
        return share;
    }

    void evaluateIfDue(long nowMs) {
        long endMs = windowEndMs.get();
        if (nowMs < endMs || !windowEndMs.compareAndSet(endMs, BEING_EVALUATED)) {
            return;
        }
        double seconds = (nowMs - endMs + WINDOW_MS) / 1_000.0;
        var requests = new BackgroundRate.Requests(slowestMs.getAndSet(NONE), producedBytes.sumThenReset() / seconds);
        lastHeardMs = requests.slowestMs() == NONE ? lastHeardMs : endMs;
        ofIdleDisk = ofIdleDisk.after(requests, new BackgroundRate.Work(0, false));
        for (DiskShare share : shares) {
            share.adjust(requests, seconds, nowMs - lastHeardMs >= SILENCE_MS);
        }
        windowEndMs.set(nowMs + WINDOW_MS);
    }
}
