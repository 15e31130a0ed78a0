package io.ottla.broker.data.follow.lane;

import io.ottla.wire.message.FetchRequest;
import java.util.function.IntPredicate;

/**
 * Lets the fetches of an idle lane wait longer than {@code replica.fetch.wait.max.ms}. A record or a new partition still
 * ends the wait at once.
 *
 * @param canBeHurried takes a leader's id. Kafka's leaders sit out the wait, even if the follower has a new partition
 */
public record IdleWait(int waitMs, IntPredicate canBeHurried) {
    /** The time without news after which a lane is idle. */
    static final long AFTER_MS = 5_000;

    /** The answers are also signs of life. After a longer silence, {@code control.reach} would send probes. */
    private static final int WAIT_MAX_MS = 1_400;

    /** A leader knows of its follower's progress only from the last fetch. */
    private static final int WAITS_IN_LAG = 20;

    /** @param lagMaxMs {@code replica.lag.time.max.ms} */
    public static IdleWait of(long lagMaxMs, int timeoutMs, IntPredicate canBeHurried) {
        return new IdleWait(Math.clamp(Math.min(lagMaxMs / WAITS_IN_LAG, timeoutMs / 2), 0, WAIT_MAX_MS), canBeHurried);
    }

    /** A request that waits for more than one byte keeps its time, since producers may wait with it. */
    int waitMs(int leader, FetchRequest asked, long quietMs) {
        boolean isLonger = quietMs >= AFTER_MS && asked.minBytes() <= 1 && canBeHurried.test(leader);
        return isLonger ? Math.max(asked.maxWaitMs(), waitMs) : asked.maxWaitMs();
    }
}
