package io.ottla.broker.api.fetch;

import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Keeps a throttle from starving a follower whose fetches always come just after another's. Once for each debt, the
 * follower that has waited longest may add to it. Any thread may call this class.
 */
final class WaitingFollowers {
    private final long retryMs;
    private final ConcurrentMap<Integer, Wait> waits = new ConcurrentHashMap<>();
    private final AtomicBoolean isTurnFree = new AtomicBoolean();

    private record Wait(long sinceMs, long askedMs) {}

    /** @param retryMs the usual time after which a follower asks again */
    WaitingFollowers(long retryMs) {
        this.retryMs = retryMs;
    }

    /** Notes that a follower has got records while there was no debt. */
    void served(int brokerId) {
        waits.remove(brokerId);
        isTurnFree.set(true);
    }

    /** Notes that a follower has met a debt. Returns true if it may have records all the same. */
    boolean askForTurn(int brokerId, long nowMs) {
        waits.values().removeIf(wait -> Math.abs(nowMs - wait.askedMs()) > 2 * retryMs);
        long sinceMs = waits.merge(brokerId, new Wait(nowMs, nowMs), (old, now) -> new Wait(old.sinceMs(), nowMs))
                .sinceMs();
        return isTurnFree.get()
                && nowMs - sinceMs >= retryMs
                && waits.values().stream().allMatch(wait -> wait.sinceMs() >= sinceMs);
    }

    /** Like {@link #askForTurn}, and uses the turn up. */
    boolean takeTurn(int brokerId, long nowMs) {
        boolean isTaken = askForTurn(brokerId, nowMs) && isTurnFree.getAndSet(false);
        if (isTaken) {
            waits.remove(brokerId);
        }
        return isTaken;
    }
}
