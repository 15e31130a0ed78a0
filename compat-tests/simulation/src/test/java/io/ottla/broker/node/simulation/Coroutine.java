package io.ottla.broker.node.simulation;

import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;

/**
 * Runs code that blocks, such as a node's start, or a shard in a disk call that hangs. The code has a thread for its
 * stack, but runs only while the simulation's thread waits in {@link #resume}. So the seed still decides everything.
 */
final class Coroutine {
    private static final Executor THREADS = Executors.newCachedThreadPool(
            Thread.ofPlatform().name("simulated-", 0).daemon().factory());

    private final Semaphore inside = new Semaphore(0);
    private final Semaphore outside = new Semaphore(0);
    private final Runnable code;
    private boolean hasBegun;
    private boolean isOver;
    private boolean isKilled;
    private Throwable failure;

    /** Unwinds the stack of a process that has ended. */
    private static final class Killed extends Error {
        private static final long serialVersionUID = 1L;
    }

    Coroutine(Runnable code) {
        this.code = code;
    }

    /** Runs the code until it ends or calls {@link #suspend}. Throws what the code throws. */
    void resume() {
        if (hasBegun) {
            inside.release();
        } else {
            hasBegun = true;
            THREADS.execute(this::run);
        }
        outside.acquireUninterruptibly();
        if (failure != null && !isKilled) {
            throw new IllegalStateException(failure.toString(), failure);
        }
    }

    private void run() {
        try {
            code.run();
        } catch (RuntimeException | Error thrown) {
            failure = thrown;
        }
        isOver = true;
        outside.release();
    }

    /** Called by the code. Returns at the next {@link #resume}. */
    void suspend() {
        if (!isKilled) {
            outside.release();
            inside.acquireUninterruptibly();
        }
        if (isKilled) {
            throw new Killed();
        }
    }

    boolean isOver() {
        return isOver;
    }

    void kill() {
        isKilled = true;
        if (hasBegun && !isOver) {
            resume();
        }
    }
}
