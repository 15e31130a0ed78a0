package io.ottla.broker.security.oauth;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

/** Lets several threads share one attempt, such as a request to an issuer. Thread-safe. */
public final class SharedAttempt {
    /** The attempt that runs; null if there is none. */
    private final AtomicReference<CompletableFuture<Void>> running = new AtomicReference<>();

    /**
     * Makes the attempt. If another thread is making one already, only waits until that one ends. An exception reaches
     * only the thread that made the attempt.
     */
    public void run(Runnable attempt) {
        CompletableFuture<Void> own = new CompletableFuture<>();
        CompletableFuture<Void> other = running.compareAndExchange(null, own);
        if (other != null) {
            other.join();
            return;
        }
        try {
            attempt.run();
        } finally {
            running.set(null);
            own.complete(null);
        }
    }
}
