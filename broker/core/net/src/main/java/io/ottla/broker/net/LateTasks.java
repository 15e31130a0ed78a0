package io.ottla.broker.net;

import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/** Tasks for an I/O loop that may have ended. A stop does not wait for the requests of clients that have disconnected. */
final class LateTasks {
    private LateTasks() {}

    /** Passes a connection's task to its loop, or drops it if the loop has ended. For any thread. */
    static void offer(Executor loop, Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException ended) {
            // The loop has closed all its connections, so nobody waits for the task.
        }
    }
}
