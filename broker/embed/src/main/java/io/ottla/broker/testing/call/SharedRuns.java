package io.ottla.broker.testing.call;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Runs some work for one caller at a time. All callers that arrive during a run share the next run, and its failure. So
 * each caller gets a run that began after its call, and waits for two runs at most. Any thread may call it.
 */
public final class SharedRuns {
    private final Runnable work;

    /** The outcome of the run that begins next; null if no caller waits. The caller that sets it does the work. */
    private final AtomicReference<CompletableFuture<Void>> next = new AtomicReference<>();

    private volatile CompletableFuture<Void> latest = CompletableFuture.completedFuture(null);

    public SharedRuns(Runnable work) {
        this.work = work;
    }

    public void run() {
        CompletableFuture<Void> own = new CompletableFuture<>();
        CompletableFuture<Void> shared = next.compareAndExchange(null, own);
        if (shared == null) {
            latest.exceptionally(failure -> null).join();
            latest = own;
            next.set(null);
            var unused = own.completeAsync(
                    () -> {
                        work.run();
                        return null;
                    },
                    Runnable::run);
        }
        try {
            (shared == null ? own : shared).join();
        } catch (CompletionException failed) {
            if (failed.getCause() instanceof Error error) {
                throw error;
            }
            throw (RuntimeException) failed.getCause();
        }
    }
}
