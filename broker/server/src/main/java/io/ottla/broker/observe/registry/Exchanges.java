package io.ottla.broker.observe.registry;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Gives each request a thread and a deadline. Java's server reads and writes on this thread, without a timeout of its
 * own. An interrupt closes the connection.
 */
final class Exchanges implements Executor {
    private final ExecutorService threads;
    private final Semaphore places;
    private final long patienceMs;

    Exchanges(ExecutorService threads, int exchangesMax, long patienceMs) {
        this.threads = threads;
        this.places = new Semaphore(exchangesMax);
        this.patienceMs = patienceMs;
    }

    @Override
    public void execute(Runnable exchange) {
        if (!places.tryAcquire()) {
            // The server closes the connection.
            throw new RejectedExecutionException("too many requests at once");
        }
        CompletableFuture<Void> ended = new CompletableFuture<>();
        Future<?> running = threads.submit(() -> {
            try {
                exchange.run();
            } finally {
                ended.complete(null);
            }
        });
        var unused = ended.orTimeout(patienceMs, TimeUnit.MILLISECONDS).whenComplete((done, late) -> {
            places.release();
            if (late != null) {
                running.cancel(true);
            }
        });
    }
}
