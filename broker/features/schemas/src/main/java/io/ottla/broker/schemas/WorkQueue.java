package io.ottla.broker.schemas;

import io.ottla.broker.net.share.SharedLimit;
import io.ottla.broker.shard.Pool;
import io.ottla.broker.shard.Waiting;
import io.ottla.registry.decide.Reason;
import io.ottla.registry.decide.Refusal;
import io.ottla.storage.budget.Sender;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Runs requests on a pool, whose threads the senders share. Under overload it refuses requests that have waited long, so
 * the queue cannot grow for ever. Any thread may use it.
 */
final class WorkQueue {
    private static final long PATIENCE_MS = 15_000;

    private final Pool threads;
    private final SharedLimit turns;
    private final LongSupplier steadyMs;

    /** @param turns grants no more at once than the pool has threads */
    WorkQueue(Pool threads, SharedLimit turns, LongSupplier steadyMs) {
        this.threads = threads;
        this.turns = turns;
        this.steadyMs = steadyMs;
    }

    <T> CompletableFuture<T> submit(Sender sender, Function<Waiting, T> task) {
        CompletableFuture<T> result = new CompletableFuture<>();
        long queuedMs = steadyMs.getAsLong();
        turns.await(
                sender,
                1,
                turn -> threads.execute(waiting -> {
                    try (turn) {
                        if (steadyMs.getAsLong() - queuedMs > PATIENCE_MS) {
                            throw new Refusal(
                                    Reason.TIMEOUT, "The request has waited too long behind others. Try again.");
                        }
                        result.complete(task.apply(waiting));
                    } catch (RuntimeException | StackOverflowError | LinkageError failed) {
                        result.completeExceptionally(failed);
                    }
                }));
        return result;
    }
}
