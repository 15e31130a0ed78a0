package io.ottla.broker.console;

import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.console.share.Copies;
import io.ottla.broker.metrics.Metrics;
import io.ottla.broker.peer.client.ClusterClient;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes a {@link View} each second while the console is in use. Any thread may call {@link #view}. The call starts a
 * thread that takes the views, unless one runs already. That thread ends ten seconds after the last call.
 */
final class Watch {
    private static final Logger LOG = LoggerFactory.getLogger(Watch.class);

    static final String NO_ANSWER = "This broker does not respond: ";

    private static final long INTERVAL_MS = 1_000;
    private static final long IDLE_MS = 10_000;
    private static final long PATIENCE_MS = 20_000;
    private static final long STUCK_CHECK_MS = 2_000;

    private static final int OPEN_TOPICS_MAX = 20;

    /** The page of a topic counts as open for this time after a request. An open page causes a request each second. */
    private static final long OPEN_MS = 3_000;

    /**
     * A {@link Census} asks the brokers for their state. The interval between two censuses is this factor times the
     * duration of a census. For example, it is 4 s if a census takes 10 ms. So censuses use about a quarter of a
     * percent of a core. The shorter of the last two durations counts, since a pause of the JVM can make a single
     * census slow.
     */
    private static final long REST_FACTOR = 400;

    /**
     * The longest interval between two censuses. Without this limit, the pages of a large cluster or of a busy machine
     * would show facts that are minutes old.
     */
    private static final long CENSUS_INTERVAL_MS_MAX = 10_000;

    /** Beyond 100,000 partitions, the interval grows again. So a wider cluster is no heavier load for this broker. */
    private static final long PARTITIONS_PER_MS = 10;

    /** One census may have begun before a change, and the next before this broker has learnt of it. */
    private static final int CENSUSES_AFTER_CHANGE = 3;

    private final ClusterClient.Home home;
    private final Metrics metrics;
    private final Executor threads;
    private final LongSupplier clockMs;
    private final Copies.Copy copy;

    /** The number of censuses that are still to follow each other without a rest. */
    private final AtomicInteger hurried = new AtomicInteger();

    private final AtomicLong askedAtMs = new AtomicLong();
    private final AtomicBoolean isRunning = new AtomicBoolean();
    /** The latest view. Not completed until the watch has taken its first view. */
    private final AtomicReference<CompletableFuture<View>> latest = new AtomicReference<>(new CompletableFuture<>());

    /** Completed with the next view. */
    private final AtomicReference<CompletableFuture<View>> next = new AtomicReference<>(new CompletableFuture<>());

    /** The topics whose pages are open, with the time of the last request. */
    private final ConcurrentMap<String, Long> openTopics = new ConcurrentHashMap<>();

    Watch(ClusterClient.Home home, Metrics metrics, Executor threads, LongSupplier clockMs, Copies.Copy copy) {
        this.copy = copy;
        this.home = home;
        this.metrics = metrics;
        this.threads = threads;
        this.clockMs = clockMs;
    }

    /** The latest view. If the thread has just been started, this waits for its first view. */
    View view() throws Refusal, InterruptedException {
        return viewUnless(() -> false);
    }

    /** Like {@link #view}, but returns an empty view if the first one is late and the broker is known to be stuck. */
    View viewUnless(BooleanSupplier isStuck) throws Refusal, InterruptedException {
        askedAtMs.set(clockMs.getAsLong());
        CompletableFuture<View> wanted = latest.get();
        if (isRunning.compareAndSet(false, true)) {
            threads.execute(this::run);
        }
        return await(wanted, isStuck).orElseGet(this::emptyView);
    }

    /**
     * The latest view, for the page of a topic. While such a page is open, {@link Census#renewEnds} renews the topic's
     * end offsets each second between two censuses. This is done for at most {@link #OPEN_TOPICS_MAX} topics.
     */
    View viewWith(String topic) throws Refusal, InterruptedException {
        if (openTopics.size() < OPEN_TOPICS_MAX || openTopics.containsKey(topic)) {
            openTopics.put(topic, clockMs.getAsLong());
        }
        // The user may just have created the topic.
        for (int left = hurried.get(); left > 0 && !view().snapshot().topics().containsKey(topic); left--) {
            awaitNextUnless(() -> false);
        }
        return view();
    }

    /** Looks at the cluster more often for a moment. Called after a change, which the user wants to see at once. */
    void hurry() {
        hurried.set(CENSUSES_AFTER_CHANGE);
    }

    /** Waits until there is another view, or only for a moment if the broker is known to be stuck. */
    void awaitNextUnless(BooleanSupplier isStuck) throws Refusal, InterruptedException {
        CompletableFuture<View> wanted = next.get();
        viewUnless(isStuck);
        await(wanted, isStuck);
    }

    private Optional<View> await(CompletableFuture<View> wanted, BooleanSupplier isStuck)
            throws Refusal, InterruptedException {
        for (long waitedMs = 0; waitedMs < PATIENCE_MS; waitedMs += STUCK_CHECK_MS) {
            try {
                return Optional.of(wanted.get(STUCK_CHECK_MS, TimeUnit.MILLISECONDS));
            } catch (TimeoutException late) {
                // Otherwise the watch would end just after a slow first census, and the next request would need
                // another.
                askedAtMs.set(clockMs.getAsLong());
                if (isStuck.getAsBoolean()) {
                    return Optional.empty();
                }
            } catch (CancellationException | ExecutionException e) {
                throw Refusal.unavailable("the console could not look at the broker: try again");
            }
        }
        throw Refusal.unavailable("the broker does not respond");
    }

    private View emptyView() {
        return new View(Snapshot.none(Snapshot.Sight.atFirst(home)), List.of(), List.of(), "");
    }

    private void run() {
        do {
            try (Census census = new Census(home, copy)) {
                watch(census);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            } finally {
                // Viewers of a watch that failed before its first view need not wait any longer.
                latest.getAndSet(new CompletableFuture<>()).cancel(false);
                next.getAndSet(new CompletableFuture<>()).cancel(false);
                copy.drop();
                isRunning.set(false);
            }
            // A viewer who asked just before the watch ended may still be waiting.
        } while (isWanted() && isRunning.compareAndSet(false, true));
    }

    private boolean isWanted() {
        // The last call seems to be in the future if the clock was set back.
        return Math.abs(clockMs.getAsLong() - askedAtMs.get()) < IDLE_MS;
    }

    /** Takes views until there are no more viewers, or until the clock is set back. */
    private void watch(Census census) throws InterruptedException {
        Traffic traffic = new Traffic(metrics, home.answerBytes());
        View view = emptyView();
        long censusDueMs = 0;
        long tookBeforeMs = 0;
        long lastMs = 0;
        while (isWanted()) {
            long nowMs = clockMs.getAsLong();
            if (nowMs < lastMs) {
                // All times that the census and the traffic remember are in the future now. The next watch has none.
                return;
            }
            lastMs = nowMs;
            traffic.read(nowMs);
            Snapshot snapshot = view.snapshot();
            String problem = view.problem();
            boolean isCensusDue = hurried.getAndUpdate(left -> Math.max(0, left - 1)) > 0 || nowMs >= censusDueMs;
            try {
                if (isCensusDue) {
                    snapshot = copy.gather(() -> census.take(nowMs));
                    problem = "";
                } else {
                    openTopics.values().removeIf(askedMs -> Math.abs(nowMs - askedMs) > OPEN_MS);
                    snapshot = census.renewEnds(nowMs, snapshot, openTopics.keySet());
                }
            } catch (Copies.NoRoomException e) {
                problem = "The topics cannot be shown: " + e.getMessage();
            } catch (IOException e) {
                LOG.debug("The console could not ask its broker", e);
                problem = NO_ANSWER + e.getMessage();
            } catch (RuntimeException e) {
                LOG.debug("The console could not read its broker's responses", e);
                problem = "The console has failed, so its facts are outdated: " + e;
            }
            if (isCensusDue) {
                long tookMs = clockMs.getAsLong() - nowMs;
                censusDueMs = nowMs + censusIntervalMs(Math.min(tookMs, tookBeforeMs), snapshot.partitionCount());
                tookBeforeMs = tookMs;
            }
            view = view.next(snapshot, traffic.points(), traffic.errors(), problem);
            show(view);
            TimeUnit.MILLISECONDS.sleep(Math.clamp(nowMs + INTERVAL_MS - clockMs.getAsLong(), 1, INTERVAL_MS));
        }
    }

    /** The time between the beginnings of two censuses, if one takes {@code tookMs}. */
    static long censusIntervalMs(long tookMs, long partitions) {
        return Math.clamp(
                tookMs * REST_FACTOR, INTERVAL_MS, Math.max(CENSUS_INTERVAL_MS_MAX, partitions / PARTITIONS_PER_MS));
    }

    private void show(View view) {
        latest.getAndSet(CompletableFuture.completedFuture(view)).complete(view);
        next.getAndSet(new CompletableFuture<>()).complete(view);
    }
}
