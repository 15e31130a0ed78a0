package io.ottla.broker.status.traffic;

import io.ottla.broker.metrics.traffic.TrafficReport;
import io.ottla.broker.metrics.traffic.TrafficTally;
import io.ottla.broker.net.TrafficSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Collects the traffic that the I/O loops count, and keeps it for each reader. One thread owns the state, and never
 * waits. Any thread may call the methods.
 */
public final class TrafficAccounts implements AutoCloseable {
    /** The time that {@link #recentRates} cover. */
    public static final long RECENT_MS = 10_000;

    private static final long STEP_MS = 2_000;

    /** The traffic of a loop that answers later goes into the next reading. */
    private static final long LOOP_TIMEOUT_MS = 400;

    private final TrafficSource loops;
    private final LongSupplier steadyMs;
    private final ScheduledExecutorService owner = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("ottla-traffic").daemon().factory());
    private final List<Reader> readers = new ArrayList<>();
    private final Deque<Period> steps = new ArrayDeque<>();
    private volatile TrafficReport recentRates = TrafficReport.EMPTY;

    /** The traffic between two readings. */
    public record Period(TrafficReport traffic, long spanMs) {
        public TrafficReport rates() {
            return traffic.perSecond(spanMs);
        }
    }

    /** Gets all traffic from its creation on. A reader that never reads takes bounded memory too. */
    public final class Reader {
        private final TrafficTally unread = new TrafficTally();
        private long readMs = steadyMs.getAsLong();

        private Reader() {}

        /** Returns the traffic since the last call. */
        public CompletableFuture<Period> take() {
            return collect().thenApplyAsync(collected -> endPeriod(), owner);
        }

        private Period endPeriod() {
            long beganMs = readMs;
            readMs = steadyMs.getAsLong();
            return new Period(unread.take(), readMs - beganMs);
        }
    }

    private TrafficAccounts(TrafficSource loops, LongSupplier steadyMs) {
        this.loops = loops;
        this.steadyMs = steadyMs;
    }

    public static TrafficAccounts start(TrafficSource loops, LongSupplier steadyMs) {
        TrafficAccounts accounts = new TrafficAccounts(loops, steadyMs);
        Reader ofSteps = accounts.newReader();
        Runnable step = () -> {
            var unused = ofSteps.take().thenAcceptAsync(accounts::addStep, accounts.owner);
        };
        var unused = accounts.owner.scheduleWithFixedDelay(step, STEP_MS, STEP_MS, TimeUnit.MILLISECONDS);
        return accounts;
    }

    /** A reader stays until the broker stops. */
    public Reader newReader() {
        Reader reader = new Reader();
        owner.execute(() -> readers.add(reader));
        return reader;
    }

    private CompletableFuture<Void> collect() {
        CompletableFuture<?>[] added = loops.take().stream()
                .map(ofLoop -> ofLoop.thenAcceptAsync(this::addToReaders, owner))
                .toArray(CompletableFuture<?>[]::new);
        return CompletableFuture.allOf(added).completeOnTimeout(null, LOOP_TIMEOUT_MS, TimeUnit.MILLISECONDS);
    }

    private void addToReaders(TrafficReport ofLoop) {
        readers.forEach(reader -> reader.unread.add(ofLoop));
    }

    private void addStep(Period step) {
        steps.addLast(step);
        if (steps.size() > RECENT_MS / STEP_MS) {
            steps.removeFirst();
        }
        TrafficTally recent = new TrafficTally();
        steps.forEach(period -> recent.add(period.traffic()));
        recentRates =
                recent.take().perSecond(steps.stream().mapToLong(Period::spanMs).sum());
    }

    /** The traffic for each second, on average over the last {@link #RECENT_MS}. Asking for it causes no work. */
    public TrafficReport recentRates() {
        return recentRates;
    }

    @Override
    public void close() {
        owner.close();
    }
}
