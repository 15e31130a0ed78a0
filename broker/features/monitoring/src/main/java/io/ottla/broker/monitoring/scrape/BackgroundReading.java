package io.ottla.broker.monitoring.scrape;

import io.ottla.broker.metrics.Sample;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads metrics on a background thread, because some take long to read. Each call of {@link #samples} begins a reading,
 * except while a reading is running and during the pause after it. Any thread may call {@link #samples}.
 */
final class BackgroundReading {
    private static final Logger LOG = LoggerFactory.getLogger(BackgroundReading.class);

    /** How long a call waits for the reading that is running. */
    private static final long PATIENCE_MS = 500;

    /**
     * Older values are left out, since they would look as if nothing had changed. The result of a slow reading waits for
     * the next scrape. So this is the longest interval between scrapes that Prometheus bridges.
     */
    private static final long OUTDATED_MS = 300_000;

    /**
     * The pause after a reading is this many times as long as the shorter one of the last two readings. So one slow
     * reading causes no long pause, and the first reading causes none. Readings that all take the same time, up to
     * 500 ms, use at most 5% of a core. Longer ones can use more, because the pause is at most {@link #REST_MAX_MS}.
     */
    private static final long REST_FACTOR = 20;

    private static final long REST_MAX_MS = 10_000;

    private final Work work;
    private final long firstPatienceMs;
    private final Executor threads;
    private final LongSupplier clockMs;
    private final AtomicBoolean isRunning = new AtomicBoolean();

    private volatile CompletableFuture<Result> latest = new CompletableFuture<>();
    private volatile Result complete = new Result(List.of(), 0);
    private volatile long dueMs;
    /** The duration of the previous reading. Used by the running reading only. */
    private long tookBeforeMs;

    /** Reads the values. Called on one thread at a time. */
    @FunctionalInterface
    interface Work {
        List<Sample> read(long nowMs) throws Exception;
    }

    private record Result(List<Sample> samples, long atMs) {}

    BackgroundReading(Work work, Executor threads, LongSupplier clockMs) {
        this(work, PATIENCE_MS, threads, clockMs);
    }

    /** @param firstPatienceMs how long a call waits that has no earlier values to return */
    BackgroundReading(Work work, long firstPatienceMs, Executor threads, LongSupplier clockMs) {
        this.firstPatienceMs = firstPatienceMs;
        this.work = work;
        this.threads = threads;
        this.clockMs = clockMs;
    }

    /** The latest values; none if the last reading failed, or began too long ago. */
    List<Sample> samples() {
        if (isDue(clockMs.getAsLong()) && isRunning.compareAndSet(false, true)) {
            CompletableFuture<Result> begun = new CompletableFuture<>();
            latest = begun;
            threads.execute(() -> read(begun));
        }
        Result result = complete;
        try {
            result =
                    latest.get(unlessOutdated(result).isEmpty() ? firstPatienceMs : PATIENCE_MS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException stillRunning) {
            LOG.debug("The metrics show earlier values");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return unlessOutdated(result);
    }

    private List<Sample> unlessOutdated(Result result) {
        return clockMs.getAsLong() - result.atMs() < OUTDATED_MS ? result.samples() : List.of();
    }

    /** Tells if the pause after the last reading has passed. A clock that is set back ends the pause, too. */
    private boolean isDue(long nowMs) {
        return nowMs >= dueMs || nowMs < complete.atMs();
    }

    private void read(CompletableFuture<Result> begun) {
        long startMs = clockMs.getAsLong();
        Result result = new Result(List.of(), startMs);
        try {
            result = new Result(work.read(startMs), startMs);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        } catch (Exception e) {
            LOG.debug("Some values of the metrics could not be read", e);
        } finally {
            long endMs = clockMs.getAsLong();
            dueMs = endMs + Math.min(REST_MAX_MS, Math.min(endMs - startMs, tookBeforeMs) * REST_FACTOR);
            tookBeforeMs = endMs - startMs;
            complete = result;
            begun.complete(result);
            isRunning.set(false);
        }
    }
}
