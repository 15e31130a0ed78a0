package io.ottla.broker.net.tls;

import java.util.concurrent.BlockingDeque;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Computes the steps of one listener's handshakes, the newest first. A handshake has several steps, and a time limit. In
 * the order of arrival, a crowd's handshakes would advance together, time out together, and begin again. This way, the
 * newest get done, and a node that connects meanwhile does not wait behind the crowd. Thread-safe.
 */
final class HandshakeThreads implements Executor {
    private static final long IDLE_S = 10;

    private final BlockingDeque<Runnable> waiting = new NewestFirst();
    private final ThreadPoolExecutor pool;
    private final LongSupplier steadyNs;

    private record Step(Runnable work, long sinceNs) implements Runnable {
        @Override
        public void run() {
            work.run();
        }
    }

    private static final class NewestFirst extends LinkedBlockingDeque<Runnable> {
        private static final long serialVersionUID = 1;

        @Override
        public boolean offer(Runnable step) {
            return offerFirst(step);
        }
    }

    HandshakeThreads(int threads, LongSupplier steadyNs) {
        this.steadyNs = steadyNs;
        this.pool = new ThreadPoolExecutor(
                threads,
                threads,
                IDLE_S,
                TimeUnit.SECONDS,
                waiting,
                Thread.ofPlatform().name("ottla-tls-handshake").daemon().factory());
        pool.allowCoreThreadTimeOut(true);
    }

    /** Also drops the steps whose handshakes have timed out, since a lasting flood would never let them run. */
    @Override
    public void execute(Runnable work) {
        long nowNs = steadyNs.getAsLong();
        long limitNs = TimeUnit.MILLISECONDS.toNanos(TlsEndpoint.CLIENT_HANDSHAKE_MS);
        while (waiting.peekLast() instanceof Step oldest && nowNs - oldest.sinceNs() > limitNs) {
            waiting.removeLastOccurrence(oldest);
        }
        pool.execute(new Step(work, nowNs));
    }

    int waitingCount() {
        return waiting.size();
    }

    void shutdown() {
        pool.shutdown();
    }
}
