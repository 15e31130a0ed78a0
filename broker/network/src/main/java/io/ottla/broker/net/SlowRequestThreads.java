package io.ottla.broker.net;

import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Threads for slow requests, such as large Produce requests. On an I/O loop, a slow request would delay other
 * connections. Each connection has at most one request here, so the queue needs no limit. Idle threads end.
 */
final class SlowRequestThreads {
    private static final long IDLE_S = 10;
    private static final int THREADS_MAX = 16;

    private SlowRequestThreads() {}

    static ExecutorService start(int loops) {
        // A single slow request must not hold up all others.
        int threads = Math.clamp(loops, 2, THREADS_MAX);
        AtomicInteger count = new AtomicInteger();
        ThreadPoolExecutor executor = new ThreadPoolExecutor(
                threads,
                threads,
                IDLE_S,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                task -> new Thread(task, "ottla-slow-request-" + count.getAndIncrement()));
        executor.allowCoreThreadTimeOut(true);
        return executor;
    }

    /** Lets submitted tasks finish, for up to {@code patience}. */
    static void end(ExecutorService threads, Duration patience) {
        threads.shutdown();
        try {
            boolean unused = threads.awaitTermination(patience.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
