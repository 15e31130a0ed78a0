package io.ottla.broker.console.history;

import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.peer.client.Nodes;
import io.ottla.broker.status.activity.Activity;
import io.ottla.broker.status.activity.ActivityField;
import io.ottla.broker.status.traffic.TrafficField;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.wire.io.RawTaggedField;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks all running brokers for their reports in each tick, and adds them to the {@link History}. Its thread owns the
 * history, and never waits for a broker. So pages can read the history while a broker is silent.
 */
public final class Recorder implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Recorder.class);

    private static final long TICK_MS = Activity.INTERVAL_MS;

    private final HistorySource source;
    private final LongSupplier clockMs;
    private final ScheduledExecutorService owner = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("ottla-console-history").daemon().factory());

    private final History.Limits limits = History.Limits.of(Runtime.getRuntime().maxMemory());
    private final Timeline timeline;
    private final History history;
    private final long firstTick;
    private Set<Integer> askedBefore = Set.of();
    private List<Integer> silent = List.of();
    private volatile boolean hasTraffic;

    /**
     * The history at one moment. Valid only within {@link #read}.
     *
     * @param lastTick that of a graph's last point
     * @param lastMs the time of day of that tick
     * @param sinceMs the time of day at which the recording began
     * @param silentBrokers the running brokers that have sent no report in the last tick
     */
    record Moment(
            History history,
            History.Limits limits,
            long lastTick,
            long lastMs,
            long sinceMs,
            List<Integer> silentBrokers) {}

    private Recorder(HistorySource source, LongSupplier clockMs) {
        this.source = source;
        this.clockMs = clockMs;
        this.timeline = new Timeline(source.steadyMs().getAsLong(), clockMs.getAsLong());
        this.firstTick = Math.floorDiv(nowMs(), TICK_MS);
        this.history = new History(limits, firstTick);
    }

    /** Begins to record. Called when the broker lets clients in. */
    public static Recorder start(HistorySource source, LongSupplier clockMs) {
        Recorder recorder = new Recorder(source, clockMs);
        recorder.owner.execute(recorder::askBrokers);
        return recorder;
    }

    private long nowMs() {
        return timeline.advance(source.steadyMs().getAsLong(), clockMs.getAsLong());
    }

    private void askBrokers() {
        long tick = Math.max(history.lastTick() + 1, Math.floorDiv(nowMs(), TICK_MS));
        ClusterView view = source.views().get();
        Map<Integer, CompletableFuture<List<RawTaggedField>>> reports = new TreeMap<>();
        for (BrokerRegistration broker : view.image().nodes().allBrokers()) {
            if (!broker.fenced()) {
                reports.put(broker.id(), ask(broker.id(), view.nodeId()));
            }
        }
        var unused = CompletableFuture.allOf(reports.values().toArray(CompletableFuture<?>[]::new))
                .thenRunAsync(() -> endTick(tick, reports), owner);
    }

    /** The result has no field if the broker does not answer. */
    private CompletableFuture<List<RawTaggedField>> ask(int brokerId, int ownId) {
        CompletableFuture<List<RawTaggedField>> report = brokerId == ownId
                ? source.ownReport().get().copy()
                : CompletableFuture.supplyAsync(() -> askOther(brokerId), Thread::startVirtualThread);
        return report.orTimeout(HistorySource.ANSWER_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .exceptionally(failure -> {
                    LOG.debug("Broker {} has sent no report for the history", brokerId, failure);
                    return List.of();
                });
    }

    private List<RawTaggedField> askOther(int brokerId) {
        try {
            return Nodes.ownFields(source.others().preferring(brokerId), ActivityField.WANTED);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void endTick(long tick, Map<Integer, CompletableFuture<List<RawTaggedField>>> reports) {
        try {
            addSample(tick, reports);
        } catch (RuntimeException e) {
            LOG.warn("The console's history gets a gap, since the brokers' reports cannot be read", e);
        } finally {
            planTickAfter(tick);
        }
    }

    /** All consoles ask at the same times of day, so that they share a broker's reading. */
    private void planTickAfter(long tick) {
        long nowMs = nowMs();
        long nextTick = Math.max(tick, Math.floorDiv(nowMs, TICK_MS)) + 1;
        var unused = owner.schedule(this::askBrokers, nextTick * TICK_MS - nowMs, TimeUnit.MILLISECONDS);
    }

    private void addSample(long tick, Map<Integer, CompletableFuture<List<RawTaggedField>>> reports) {
        // A broker that has stopped since the tick before has taken its last counts with it.
        Set<Integer> expected = new TreeSet<>(askedBefore);
        expected.addAll(reports.keySet());
        askedBefore = Set.copyOf(reports.keySet());
        Sample sample = new Sample(source.views().get().image().topics(), expected);
        Set<Integer> withoutReport = new TreeSet<>(reports.keySet());
        reports.forEach((brokerId, fields) -> {
            Optional<Activity> report = ActivityField.in(fields.join());
            if (report.isPresent()) {
                sample.add(brokerId, report.get());
                sample.addTraffic(brokerId, TrafficField.in(fields.join()));
                withoutReport.remove(brokerId);
            }
        });
        silent = List.copyOf(withoutReport);
        history.add(tick, sample);
        hasTraffic = history.traffic().isCounted();
    }

    /** True once any broker has reported the traffic of its users. Any thread may ask. */
    public boolean hasTraffic() {
        return hasTraffic;
    }

    ClusterView view() {
        return source.views().get();
    }

    /** Runs a short reader on the thread that owns the history, and waits for its result. Any thread may call this. */
    <T> T read(Function<Moment, T> reader) throws Refusal, InterruptedException {
        try {
            return owner.submit(() -> reader.apply(moment()))
                    .get(HistorySource.ANSWER_TIMEOUT_MS, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException | TimeoutException stopping) {
            throw Refusal.unavailable("the history cannot be read now: try again");
        } catch (ExecutionException e) {
            throw new IllegalStateException("the history could not be read", e.getCause());
        }
    }

    /** The present tick is left out while its reports are on their way. */
    private Moment moment() {
        long lastTick = Math.max(history.lastTick(), Math.floorDiv(nowMs(), TICK_MS) - 1);
        return new Moment(
                history,
                limits,
                lastTick,
                timeline.labelOf(lastTick * TICK_MS),
                timeline.labelOf(firstTick * TICK_MS),
                silent);
    }

    @Override
    public void close() {
        owner.shutdownNow();
    }
}
