package io.ottla.broker.testing.call;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Runs some work for one caller at a time. All callers that arrive during a run share the next run, and its failure. So
 * each caller gets a run that began after its call, and waits for two runs at most. Any thread may call it.
 */
public final class SharedRuns {
    private final Runnable work;
    private final Lock turn = new ReentrantLock(true);

    /** The outcome of the run that begins next. */
    private final AtomicReference<CompletableFuture<Void>> next = new AtomicReference<>(new CompletableFuture<>());

    public SharedRuns(Runnable work) {
        this.work = work;
    }

    public void run() {
        CompletableFuture<Void> outcome = next.get();
        turn.lock();
        try {
            if (next.compareAndSet(outcome, new CompletableFuture<>())) {
                var unused = outcome.completeAsync(
                        () -> {
                            work.run();
                            return null;
                        },
                        Runnable::run);
            }
        } finally {
            turn.unlock();
        }
        try {
            outcome.join();
        } catch (CompletionException failed) {
            if (failed.getCause() instanceof Error error) {
                throw error;
            }
            throw (RuntimeException) failed.getCause();
        }
    }
}
