package io.ottla.bench.stock;

import java.util.concurrent.CompletableFuture;

/** Repeats a step on a thread of its own, until it is closed or the step fails. */
final class Repeated implements AutoCloseable {
    private final CompletableFuture<Void> end;
    private volatile boolean isClosed;

    Repeated(Runnable step) {
        end = CompletableFuture.runAsync(
                () -> {
                    while (!isClosed) {
                        step.run();
                    }
                },
                Thread.ofPlatform().daemon()::start);
    }

    /** Throws the step's failure, if there was one. */
    void check() {
        end.getNow(null);
    }

    @Override
    public void close() {
        isClosed = true;
        end.exceptionally(failure -> null).join();
    }
}
