package io.ottla.broker.status.watch;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Shares one survey among all who ask, and rests after it. It runs only when it is asked. Thread-safe. */
public final class KeptSurvey {
    private static final Logger LOG = LoggerFactory.getLogger(KeptSurvey.class);

    static final long REST_MS_MIN = 10_000;
    private static final long REST_MS_MAX = 60_000;

    /** Between these limits, the rest is this many times as long as the survey. */
    private static final long REST_FACTOR = 20;

    /** The rest after a survey that lacked rights, since the brokers log each refusal. */
    static final long LONG_REST_MS = 300_000;

    /** The wait for a running survey. It is shorter than the timeout of the broker that asks. */
    private static final long PATIENCE_MS = 3_000;

    private final Source source;
    private final Executor threads;
    private final LongSupplier steadyMs;
    private final AtomicReference<CompletableFuture<Kept>> latest = new AtomicReference<>();
    private volatile Optional<Kept> last = Optional.empty();

    /** Takes a survey. Called on one thread at a time. */
    public interface Source {
        FindingCounts survey() throws IOException, InterruptedException;
    }

    private record Kept(FindingCounts counts, long dueMs) {}

    public KeptSurvey(Source source, Executor threads, LongSupplier steadyMs) {
        this.source = source;
        this.threads = threads;
        this.steadyMs = steadyMs;
    }

    /** If the running survey is slow, the result is that of the last one. It is empty if there is no recent one. */
    public CompletableFuture<Optional<FindingCounts>> counts() {
        long nowMs = steadyMs.getAsLong();
        CompletableFuture<Kept> known = latest.get();
        if (known == null || (known.isDone() && nowMs >= known.join().dueMs())) {
            CompletableFuture<Kept> next = new CompletableFuture<>();
            if (latest.compareAndSet(known, next)) {
                threads.execute(() -> take(next));
            }
        }
        Optional<FindingCounts> recent =
                last.filter(kept -> nowMs < kept.dueMs() + LONG_REST_MS).map(Kept::counts);
        return latest.get()
                .thenApply(kept -> Optional.of(kept.counts()))
                .completeOnTimeout(recent, PATIENCE_MS, TimeUnit.MILLISECONDS);
    }

    private void take(CompletableFuture<Kept> result) {
        long beganMs = steadyMs.getAsLong();
        FindingCounts counts = FindingCounts.FAILED;
        boolean isRefused = false;
        try {
            counts = source.survey();
            isRefused = !counts.isComplete();
        } catch (IOException | RuntimeException e) {
            if (last.map(kept -> kept.counts().isComplete()).orElse(true)) {
                LOG.warn("The metrics lack the findings, since the survey of the cluster has failed: {}", e.toString());
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        } finally {
            long endMs = steadyMs.getAsLong();
            long restMs =
                    isRefused ? LONG_REST_MS : Math.clamp(REST_FACTOR * (endMs - beganMs), REST_MS_MIN, REST_MS_MAX);
            Kept kept = new Kept(counts, endMs + restMs);
            last = Optional.of(kept);
            result.complete(kept);
        }
    }
}
