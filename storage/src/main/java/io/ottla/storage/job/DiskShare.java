package io.ottla.storage.job;

import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The bytes a second that fresh requests leave to all background work on one disk. Each step pays afterwards, with a
 * pause that ends after those of earlier steps. So the first step never waits, and no work starves. Any thread may call
 * it.
 */
public final class DiskShare {
    private static final long PAUSE_MAX_US = 5_000_000;

    /** The time of a step counts towards its pause, up to this much. */
    private static final long CREDIT_US = 50_000;

    private static final long CONGESTION_MS = 200;

    /** A hold is reported for this long, so that a scrape or a status between two pauses sees it. */
    private static final long HOLD_SHOWN_MS = 3_000;

    private final FreshRequests requests;
    private final AtomicLong spentBytes = new AtomicLong();
    private final AtomicLong paidUntilUs = new AtomicLong();
    private volatile BackgroundRate rate;
    private volatile boolean hasHeldBack;
    private volatile long heldUntilMs = Long.MIN_VALUE;
    private volatile long congestedUntilMs;

    DiskShare(FreshRequests requests, BackgroundRate rate) {
        this.requests = requests;
        this.rate = rate;
    }

    /** Counts a step that is done. Returns the pause before the caller's next one, in milliseconds. */
    public long spend(long bytes) {
        long nowMs = requests.steadyMs();
        requests.evaluateIfDue(nowMs);
        spentBytes.addAndGet(bytes);
        return bytes <= 0 ? 0 : Math.max(pay(bytes, nowMs), congestedUntilMs - nowMs);
    }

    /**
     * Like {@link #spend(long)}, but leaves the caller one of so many parts of the rate. Small steps would otherwise get next
     * to nothing beside large ones. The other work pauses longer instead.
     */
    public long spend(long bytes, int parts) {
        long pauseMs = spend(bytes);
        long ownMs = (long) Math.ceil(1e3 * bytes * parts / rate.limit());
        return Math.min(pauseMs, Math.max(ownMs, congestedUntilMs - requests.steadyMs()));
    }

    /** Pauses all work for a moment, because the disk lags behind its writes. */
    public void noteCongested() {
        congestedUntilMs = requests.steadyMs() + CONGESTION_MS;
    }

    private long pay(long bytes, long nowMs) {
        if (!isLimited()) {
            return 0;
        }
        long nowUs = nowMs * 1_000;
        long costUs = (long) (bytes * 1e6 / rate.limit());
        long untilUs = paidUntilUs.updateAndGet(
                paidUs -> Math.min(Math.max(paidUs, nowUs - CREDIT_US) + costUs, nowUs + PAUSE_MAX_US));
        if (untilUs > nowUs) {
            hasHeldBack = true;
            heldUntilMs = untilUs / 1_000;
        }
        return Math.max(0, untilUs - nowUs) / 1_000;
    }

    /** True while background work has to spare fresh requests. It should then take small steps. */
    public boolean isLimited() {
        return rate.limit() < BackgroundRate.UNLIMITED;
    }

    /** The limit in bytes a second, if it has held work back within the last seconds. */
    OptionalLong limitThatHolds() {
        double limit = rate.limit();
        boolean holds = heldUntilMs > requests.steadyMs() - HOLD_SHOWN_MS;
        return holds && limit < BackgroundRate.UNLIMITED ? OptionalLong.of((long) limit) : OptionalLong.empty();
    }

    void adjust(BackgroundRate.Requests fresh, double seconds, boolean isSilent) {
        BackgroundRate next =
                rate.after(fresh, new BackgroundRate.Work(spentBytes.getAndSet(0) / seconds, hasHeldBack));
        rate = isSilent ? next.withoutLimit() : next;
        hasHeldBack = isLimited() && paidUntilUs.get() / 1_000 > requests.steadyMs();
    }
}
