package io.ottla.broker.schemas;

import io.ottla.broker.shard.Pool;
import io.ottla.broker.shard.Waiting;
import io.ottla.schemas.decide.Reason;
import io.ottla.schemas.decide.Refusal;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** Runs requests on a pool. Under overload it refuses those that have waited long, so their queue cannot grow for ever. */
record WorkQueue(Pool threads, LongSupplier steadyMs) {
    private static final long PATIENCE_MS = 15_000;

    <T> CompletableFuture<T> submit(Function<Waiting, T> task) {
        CompletableFuture<T> result = new CompletableFuture<>();
        long queuedMs = steadyMs.getAsLong();
        threads.execute(waiting -> {
            try {
                if (steadyMs.getAsLong() - queuedMs > PATIENCE_MS) {
                    throw new Refusal(Reason.TIMEOUT, "The request has waited too long behind others. Try again.");
                }
                result.complete(task.apply(waiting));
            } catch (RuntimeException | StackOverflowError | LinkageError failed) {
                result.completeExceptionally(failed);
            }
        });
        return result;
    }
}
