package io.ottla.broker.shard;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/** The way in which the threads that start and stop a node wait for its owners. In a simulation, virtual time passes. */
public interface Waiting {
    /** Blocks until {@code done} completes, for {@code patienceMs} at most. */
    void await(CompletableFuture<?> done, long patienceMs)
            throws InterruptedException, ExecutionException, TimeoutException;
}
