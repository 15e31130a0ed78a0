package io.ottla.broker.data.follow;

import io.ottla.broker.data.partition.ShardFlushes;
import io.ottla.broker.shard.ShardTurn;

/**
 * Wakes a fetcher whose next request waits for a flush: after the shard's next flush, and after a timeout in case that
 * flush is slow. A needless call does no harm, so neither is ever cancelled. Owned by the shard.
 */
final class FlushWait {
    /** The longest time for which one partition's flush holds up the request that all partitions share. */
    static final int TIMEOUT_MS = 100;

    private final ShardFlushes flushes;
    private final ShardTurn.EndOfBurst wake;
    private boolean hasFlushListener;
    private boolean hasTimer;

    FlushWait(ShardFlushes flushes, ShardTurn.EndOfBurst wake) {
        this.flushes = flushes;
        this.wake = wake;
    }

    /** Sets the listener and the timer, unless an earlier wait has left them. */
    void begin(ShardTurn turn) {
        if (!hasFlushListener) {
            hasFlushListener = true;
            flushes.afterNext(() -> {
                hasFlushListener = false;
                turn.atEndOfBurst(wake);
            });
        }
        if (!hasTimer) {
            hasTimer = true;
            turn.timers().at(turn.nowMs() + TIMEOUT_MS, nowMs -> {
                hasTimer = false;
                turn.atEndOfBurst(wake);
            });
        }
    }
}
