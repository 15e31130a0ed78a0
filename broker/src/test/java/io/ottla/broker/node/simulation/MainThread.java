package io.ottla.broker.node.simulation;

import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** The thread that starts a simulated node, and later the one that stops it. */
final class MainThread extends Owner {
    private final LongSupplier clockMs;
    private Coroutine running;
    private BooleanSupplier awaited;
    private long deadlineMs;

    MainThread(LongSupplier clockMs) {
        this.clockMs = clockMs;
    }

    void begin(Runnable code) {
        running = new Coroutine(code);
        awaited = () -> true;
    }

    /** Lets virtual time pass until the condition holds. Called by the code that {@link #begin} was given. */
    void await(BooleanSupplier condition, long patienceMs) {
        if (!condition.getAsBoolean()) {
            awaited = condition;
            deadlineMs = patienceMs == NEVER ? NEVER : clockMs.getAsLong() + patienceMs;
            running.suspend();
        }
    }

    void kill() {
        running.kill();
    }

    @Override
    long workAtMs() {
        if (running.isOver()) {
            return NEVER;
        }
        return awaited.getAsBoolean() ? 0 : deadlineMs;
    }

    @Override
    void work() {
        running.resume();
    }
}
