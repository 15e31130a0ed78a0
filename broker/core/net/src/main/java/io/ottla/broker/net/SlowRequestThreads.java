package io.ottla.broker.net;

import io.ottla.broker.net.share.Claim;
import io.ottla.broker.net.share.SharedLimit;
import io.ottla.storage.budget.Sender;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Threads for slow requests, which would delay the other connections of an I/O loop. The senders take turns. Produce
 * requests have threads of their own, so they never wait for other kinds of work. Each request has at most one task
 * here, so the queue needs no limit. Idle threads end.
 */
final class SlowRequestThreads {
    private static final long IDLE_S = 10;
    private static final int THREADS_MAX = 16;

    /** A sender may take half of the reserve, so this is one thread for a sender that has none. */
    private static final int RESERVE = 2;

    private final SharedLimit forRecords;
    private final SharedLimit forOthers;
    private final ExecutorService threads;

    SlowRequestThreads(int loops) {
        // A single slow request must not hold up all others.
        int busyMax = Math.clamp(loops, 2, THREADS_MAX);
        this.forRecords = new SharedLimit(busyMax, RESERVE);
        this.forOthers = new SharedLimit(busyMax, RESERVE);
        AtomicInteger count = new AtomicInteger();
        this.threads = new ThreadPoolExecutor(
                0,
                Integer.MAX_VALUE,
                IDLE_S,
                TimeUnit.SECONDS,
                new SynchronousQueue<>(),
                task -> new SlowThread(task, "ottla-slow-request-" + count.getAndIncrement()));
    }

    private static final class SlowThread extends Thread {
        SlowThread(Runnable task, String name) {
            super(task, name);
        }
    }

    /** True if the caller runs on one of these threads. */
    static boolean isCaller() {
        return Thread.currentThread() instanceof SlowThread;
    }

    /** Returns an executor for the work of one request. */
    Executor of(Sender sender, Pipeline pipeline) {
        SharedLimit limit = pipeline == Pipeline.RECORDS ? forRecords : forOthers;
        return task -> limit.await(sender, 1, turn -> start(task, turn));
    }

    private void start(Runnable task, Claim turn) {
        Runnable whole = () -> {
            try {
                task.run();
            } finally {
                turn.close();
            }
        };
        try {
            threads.execute(whole);
        } catch (RejectedExecutionException stopping) {
            // The task still has to free its request's memory.
            whole.run();
        }
    }

    /** Lets submitted tasks finish, for up to {@code patience}. */
    void end(Duration patience) {
        threads.shutdown();
        try {
            boolean unused = threads.awaitTermination(patience.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
