package io.ottla.broker.schemas;

import io.ottla.broker.shard.Pool;
import io.ottla.broker.shard.Waiting;
import io.ottla.schemas.decide.Reason;
import io.ottla.schemas.decide.Refusal;
import io.ottla.storage.budget.Sender;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Runs requests on a pool. Each sender has only a few of them there, and its others wait in a line of its own. So
 * senders take turns. Under overload it refuses requests that have waited long, so a line cannot grow for ever. Any
 * thread may use it.
 */
final class WorkQueue {
    private static final long PATIENCE_MS = 15_000;

    private final Pool threads;
    private final int placesOfSender;
    private final LongSupplier steadyMs;

    /** The senders with a task in the pool. A line changes only within the map's atomic steps. */
    private final Map<Sender, Line> lines = new ConcurrentHashMap<>();

    private static final class Line {
        private final Queue<Consumer<Waiting>> waiting = new ArrayDeque<>();
        private int inPool;
    }

    /** @param placesOfSender the tasks that one sender may have in the pool, running or waiting */
    WorkQueue(Pool threads, int placesOfSender, LongSupplier steadyMs) {
        this.threads = threads;
        this.placesOfSender = placesOfSender;
        this.steadyMs = steadyMs;
    }

    <T> CompletableFuture<T> submit(Sender sender, Function<Waiting, T> task) {
        CompletableFuture<T> result = new CompletableFuture<>();
        long queuedMs = steadyMs.getAsLong();
        Consumer<Waiting> job = waiting -> {
            try {
                if (steadyMs.getAsLong() - queuedMs > PATIENCE_MS) {
                    throw new Refusal(Reason.TIMEOUT, "The request has waited too long behind others. Try again.");
                }
                result.complete(task.apply(waiting));
            } catch (RuntimeException | StackOverflowError | LinkageError failed) {
                result.completeExceptionally(failed);
            }
        };
        change(sender, line -> line.waiting.add(job));
        return result;
    }

    /** Changes a sender's line, and gives its first task to the pool if that has a place. */
    private void change(Sender sender, Consumer<Line> change) {
        List<Consumer<Waiting>> admitted = new ArrayList<>(1);
        lines.compute(sender, (same, known) -> {
            Line line = known == null ? new Line() : known;
            change.accept(line);
            if (line.inPool < placesOfSender && !line.waiting.isEmpty()) {
                line.inPool++;
                admitted.add(line.waiting.remove());
            }
            return line.inPool == 0 ? null : line;
        });
        admitted.forEach(job -> threads.execute(waiting -> {
            try {
                job.accept(waiting);
            } finally {
                change(sender, line -> line.inPool--);
            }
        }));
    }
}
