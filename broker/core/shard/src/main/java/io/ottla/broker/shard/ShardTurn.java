package io.ottla.broker.shard;

/**
 * Gives the time and the timers to code that runs on a shard. A shard owns some of the broker's partitions. It handles
 * the messages for them in groups, called bursts. Use this object only on the thread that works for the shard. A shard
 * has the same {@code ShardTurn} for its whole life.
 */
public interface ShardTurn {
    /** The time of day in milliseconds since the epoch. It is the same for all messages of a burst. */
    long nowMs();

    /**
     * The time by which old data may be deleted. It is {@link #nowMs}, or earlier while the machine's clock is in doubt.
     * Use it for nothing else, since it can jump by decades.
     */
    long expiryMs();

    /**
     * The time in milliseconds by a clock that never jumps, even if the time of day is corrected. Use it to measure how
     * long something takes. It stands still while the shard is {@linkplain #pausedMs paused}, so that a follower does
     * not seem to lag while its fetch lies unread. Do not compare the times of different shards.
     */
    long steadyMs();

    /** {@link #steadyMs} is read before the burst, so it may be older than a message. A promised wait counts from this. */
    long exactSteadyMs();

    /** The total time in which the shard could not run, as while its process was stopped. {@link #timers} count it. */
    long pausedMs();

    Timers timers();

    /**
     * Registers {@code participant} for the end of this burst. Participants are called in the order of registration,
     * once for each registration. A participant may register another one for the end of the same burst.
     */
    void atEndOfBurst(EndOfBurst participant);

    /** Work that is done once at the end of a burst. */
    @FunctionalInterface
    interface EndOfBurst {
        void endOfBurst(ShardTurn turn);
    }
}
