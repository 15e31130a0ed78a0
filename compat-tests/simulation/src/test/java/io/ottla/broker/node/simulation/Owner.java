package io.ottla.broker.node.simulation;

/** Takes the place of one thread of a {@link SimulatedProcess}. */
abstract class Owner {
    static final long NEVER = Long.MAX_VALUE;

    private long heldUntilMs;

    /** The time from which there is work; {@link #NEVER} if there is none. */
    abstract long workAtMs();

    /** Does a piece of the work. */
    abstract void work();

    final long dueMs() {
        return Math.max(workAtMs(), heldUntilMs);
    }

    /** Lets the thread stand still until then. */
    final void holdUntil(long timeMs) {
        heldUntilMs = timeMs;
    }
}
