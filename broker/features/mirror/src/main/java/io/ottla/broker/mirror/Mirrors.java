package io.ottla.broker.mirror;

import io.ottla.broker.api.discovery.OwnQuestion;
import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.Metrics;
import io.ottla.broker.mirror.keep.Keeper;
import io.ottla.broker.mirror.report.MirrorField;
import io.ottla.broker.mirror.report.MirrorPlan;
import io.ottla.broker.mirror.report.MirrorSums;
import io.ottla.broker.mirror.report.SourceReport;
import io.ottla.broker.mirror.source.SourceCluster;
import io.ottla.broker.net.dispatch.Access;
import io.ottla.broker.peer.FetchShares;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.shard.Waiting;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.wire.io.RawTaggedField;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The mirrors of a broker, for all sources in its settings. Any thread may use it. */
public final class Mirrors implements OwnQuestion {
    private final Map<String, Link> links = new TreeMap<>();

    /**
     * The parts of a broker that its mirrors use.
     *
     * @param own makes a client of this cluster, for a thread that waits in the given way
     * @param waiters starts a thread with a name
     */
    public record Environment(
            Partitions partitions,
            Keeper.Environment keeping,
            Function<Waiting, BrokerCalls> own,
            BiConsumer<String, Consumer<Waiting>> waiters,
            FetchShares memory) {}

    public Mirrors(List<SourceCluster> sources, Environment environment) {
        sources.forEach(source -> links.put(source.name(), new Link(source, environment)));
    }

    public void start(Metrics metrics) {
        links.forEach((name, link) -> {
            Function<String, MetricName> series = metric -> MetricName.of(metric, "source", name);
            link.start(metrics.counter(series.apply("mirror_bytes_total")));
            Supplier<MirrorSums> sums = () -> MirrorSums.of(link.report().partitions());
            metrics.gauge(series.apply("mirror_lag_records"), () -> sums.get().lagRecords());
            metrics.gauge(series.apply("mirror_lag_ms"), () -> sums.get().lagMs());
            metrics.gauge(series.apply("mirror_partitions"), () -> sums.get().partitions());
            metrics.gauge(
                    series.apply("mirror_stopped_partitions"), () -> sums.get().stopped());
            metrics.gauge(
                    series.apply("mirror_missed_offsets"), () -> sums.get().missedOffsets());
        });
    }

    /** The result completes when all threads have ended. */
    public CompletableFuture<Void> stop() {
        return CompletableFuture.allOf(links.values().stream().map(Link::stop).toArray(CompletableFuture<?>[]::new));
    }

    public List<Sign> signs() {
        return links.values().stream()
                .flatMap(link -> MirrorSigns.of(link.report()).stream())
                .toList();
    }

    @Override
    public boolean isIn(List<RawTaggedField> ofRequest) {
        return MirrorField.isIn(ofRequest);
    }

    @Override
    public CompletableFuture<List<RawTaggedField>> answer(List<RawTaggedField> ofRequest, Access access) {
        boolean seesAll = access.sees(Operation.ALTER_CONFIGS);
        Optional<MirrorPlan.Wish> wish = MirrorField.wishIn(ofRequest);
        if (wish.isEmpty()) {
            Predicate<String> seesTopic = topic -> access.sees(Operation.DESCRIBE, ResourceKind.TOPIC, topic);
            MirrorField.Extras extras = seesAll ? MirrorField.extrasIn(ofRequest) : MirrorField.Extras.NONE;
            extras.renewed().map(links::get).ifPresent(Link::renewStock);
            List<SourceReport> reports = links.values().stream()
                    .map(link -> link.report(extras.withStock()).shown(seesTopic, seesAll))
                    .toList();
            return CompletableFuture.completedFuture(MirrorField.of(reports));
        }
        Link link = links.get(wish.get().source());
        return link == null || !seesAll
                ? CompletableFuture.completedFuture(List.of())
                : link.plan(wish.get()).thenApply(plan -> MirrorField.of(plan.toAnswer()));
    }
}
