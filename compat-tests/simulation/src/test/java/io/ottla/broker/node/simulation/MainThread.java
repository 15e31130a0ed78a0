package io.ottla.broker.node.simulation;

import io.ottla.broker.shard.Waiting;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** A thread that blocks, such as the one that starts a simulated node, and later stops it. */
final class MainThread extends Owner implements Waiting {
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

    @Override
    public void await(CompletableFuture<?> done, long patienceMs)
            throws InterruptedException, ExecutionException, TimeoutException {
        await(done::isDone, patienceMs);
        done.get(0, TimeUnit.MILLISECONDS);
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
