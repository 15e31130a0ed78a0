package io.ottla.broker.shard;

/**
 * The timers of one {@link Shard}. Only the thread that holds the shard may use them. In each turn, the shard first
 * handles messages, and then fires the timers that are due.
 */
public interface Timers {
    /**
     * Calls {@code task} in the shard's first turn at {@code deadlineMs} or later. If the deadline has already come,
     * the timer fires one millisecond after the present turn.
     *
     * <p>The delay is fixed when the timer is set. A change of the system's clock does not change the delay.
     */
    Timer at(long deadlineMs, Task task);

    /** A timer that was set. */
    interface Timer {
        /** Cancels the timer. Does nothing if it has fired or is already cancelled. */
        void cancel();

        /**
         * The time of day at which the timer fires. It differs from the requested deadline if the clock was set
         * meanwhile.
         */
        long deadlineMs();
    }

    /** The action of a timer. */
    @FunctionalInterface
    interface Task {
        void fire(long nowMs);
    }
}
