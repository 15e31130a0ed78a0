package io.ottla.broker.shard;

import java.util.function.Consumer;

/** Threads for tasks that block. Any thread may use it. */
public interface Pool {
    /** Runs a task when a thread is free. The task sleeps and waits for other threads only by its {@link Waiting}. */
    void execute(Consumer<Waiting> task);

    void resize(int threads);

    /** Drops the waiting and all later tasks, and interrupts those that run. Does not wait for a task that hangs. */
    void end() throws InterruptedException;
}
