package io.ottla.broker.part;

import io.ottla.broker.BrokerStartException;
import io.ottla.broker.shard.Waiting;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The progress of a node's start. The thread that starts the node waits here for each step. A failure on another thread
 * ends the wait and the start.
 */
public final class StartProgress {
    private static final Logger LOG = LoggerFactory.getLogger(StartProgress.class);
    private static final long PATIENCE_S = 60;

    /** Completes when clients are let in, or with the failure that ends the start. */
    private final CompletableFuture<Void> started = new CompletableFuture<>();

    private final Waiting waiting;
    private volatile String step = "opening the log directories";

    public StartProgress(Waiting waiting) {
        this.waiting = waiting;
    }

    /** The step that the start waits for, in words. Any thread may ask. */
    public String step() {
        return step;
    }

    /** Any thread may ask. */
    public boolean hasSucceeded() {
        return started.isDone() && !started.isCompletedExceptionally();
    }

    /** Ends the start, from any thread. Returns false if it has already succeeded or failed. */
    public boolean fail(BrokerStartException cause) {
        return started.completeExceptionally(cause);
    }

    /** Notes that the start has succeeded. From now on, {@link #fail} returns false. Throws if the start has failed. */
    public void complete() throws TimeoutException, InterruptedException {
        if (!started.complete(null)) {
            await(started, "starting");
        }
    }

    /**
     * Waits for a step without a time limit: after a power failure, terabytes of logs may have to be checked.
     *
     * @param what the step in words, for messages
     */
    public void awaitPatiently(CompletableFuture<Void> done, String what)
            throws TimeoutException, InterruptedException {
        step = what;
        while (!done.isDone() && !started.isDone()) {
            try {
                waiting.await(CompletableFuture.anyOf(done, started), TimeUnit.SECONDS.toMillis(PATIENCE_S));
            } catch (TimeoutException notYet) {
                LOG.info("Still {}", what);
            } catch (ExecutionException failed) {
                break;
            }
        }
        await(done, what);
    }

    /** Waits for a step that may also end after the start, for {@code patienceMs} at most. */
    public void awaitAtMost(CompletableFuture<Void> done, long patienceMs, String what) throws InterruptedException {
        step = what;
        try {
            waiting.await(CompletableFuture.anyOf(started, done), patienceMs);
        } catch (TimeoutException notYet) {
            LOG.info("Still {}; the start goes on meanwhile", what);
        } catch (ExecutionException failed) {
            // The start has failed, and complete() reports that.
        }
    }

    /** Waits for a step that holds up only the node's readiness, after {@link #complete}. */
    public void awaitWhileServing(CompletableFuture<Void> done, long patienceMs, String what)
            throws InterruptedException {
        step = what;
        try {
            waiting.await(done, patienceMs);
        } catch (TimeoutException | ExecutionException unfinished) {
            // The step goes on, and its owner reports it.
        }
    }

    /** Waits for a step, for {@value #PATIENCE_S} seconds at most. */
    public void await(CompletableFuture<Void> done, String what) throws TimeoutException, InterruptedException {
        step = what;
        try {
            waiting.await(CompletableFuture.anyOf(started, done), TimeUnit.SECONDS.toMillis(PATIENCE_S));
        } catch (ExecutionException e) {
            if (e.getCause() instanceof BrokerStartException cause) {
                throw cause;
            }
            throw new BrokerStartException(what + " failed: " + e.getCause().getMessage(), e.getCause());
        } catch (TimeoutException e) {
            TimeoutException late = new TimeoutException(what + " took more than " + PATIENCE_S + " s");
            late.initCause(e);
            throw late;
        }
    }
}
