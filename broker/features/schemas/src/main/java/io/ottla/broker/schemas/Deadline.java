package io.ottla.broker.schemas;

import io.ottla.broker.shard.Waiting;
import io.ottla.registry.decide.Reason;
import io.ottla.registry.decide.Refusal;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;

/** The time that a thread has for one piece of work. A stopping node ends each wait with a {@link Refusal}. */
record Deadline(Waiting waiting, LongSupplier steadyMs, long endMs) {

    static Deadline after(long ms, Waiting waiting, LongSupplier steadyMs) {
        return new Deadline(waiting, steadyMs, steadyMs.getAsLong() + ms);
    }

    static Refusal stopping() {
        return new Refusal(Reason.STORE_FAILS, "The broker stops.");
    }

    boolean isOver() {
        return steadyMs.getAsLong() >= endMs;
    }

    /** The same deadline, or an earlier one. */
    Deadline within(long ms) {
        return new Deadline(waiting, steadyMs, Math.min(endMs, steadyMs.getAsLong() + ms));
    }

    /** @param ifLate the cause if the time runs out */
    <T> T await(CompletableFuture<T> result, String ifLate) throws UnavailableException {
        if (!awaitEnd(result)) {
            throw new UnavailableException(ifLate);
        }
        try {
            return result.join();
        } catch (CompletionException failed) {
            throw new UnavailableException(failed.getCause().getMessage());
        }
    }

    /** Returns false if the time runs out first. */
    boolean awaitEnd(CompletableFuture<?> result) {
        try {
            waiting.await(result, Math.max(1, endMs - steadyMs.getAsLong()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw stopping();
        } catch (ExecutionException | TimeoutException seenInTheResult) {
            return result.isDone();
        }
        return true;
    }
}
