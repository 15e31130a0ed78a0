package io.ottla.broker.data.logs;

import java.util.concurrent.Executor;

/** The thread that owns the data folders. It runs tasks one at a time, in order, and may block on a disk. */
public interface KeeperThread extends Executor {
    /** Runs a task after a delay. Tasks that are not due when the broker stops are dropped. */
    void later(long delayMs, Runnable task);

    /** The time in ms since 1970. */
    long nowMs();
}
