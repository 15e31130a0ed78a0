package io.ottla.broker.mirror;

import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.data.replica.ReplicaId;
import io.ottla.broker.metrics.Counter;
import io.ottla.broker.mirror.copy.CopyLimit;
import io.ottla.broker.mirror.copy.ShardCopier;
import io.ottla.broker.mirror.keep.Keeper;
import io.ottla.broker.mirror.keep.Planner;
import io.ottla.broker.mirror.report.MirrorPlan;
import io.ottla.broker.mirror.report.SourceReport;
import io.ottla.broker.mirror.source.MirrorChoice;
import io.ottla.broker.mirror.source.SourceCalls;
import io.ottla.broker.mirror.source.SourceCluster;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.Waiting;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This broker's copying from one source: a copier on each shard, and a thread for the {@link Keeper}. Any thread may use it. */
final class Link {
    private static final Logger LOG = LoggerFactory.getLogger(Link.class);

    private final SourceCluster source;
    private final Mirrors.Environment environment;
    private final List<PeerCalls> connections = new CopyOnWriteArrayList<>();
    private final List<ShardCopier> copiers = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    /** Null until its thread runs. */
    private volatile Keeper keeper;

    Link(SourceCluster source, Mirrors.Environment environment) {
        this.source = source;
        this.environment = environment;
    }

    void start(Counter bytes) {
        CopyLimit limit = new CopyLimit(() -> choice().bytesPerSecond(), bytes, environment.memory());
        for (Shard shard : environment.partitions().shards()) {
            ShardWiring wiring = environment.partitions().wiringOf(shard);
            PeerCalls peers = connect();
            shard.sendEvenIfFull(turn -> {
                ShardCopier copier = new ShardCopier(wiring, source, peers, limit, turn);
                copiers.add(copier);
                wiring.table().watch(copier, turn);
            });
        }
        PeerCalls peers = connect();
        environment.waiters().accept("mirror-" + source.name(), waiting -> {
            try {
                keep(new SourceCalls(source, peers, waiting), waiting);
            } finally {
                ended.complete(null);
            }
        });
    }

    private PeerCalls connect() {
        PeerCalls peers = source.newConnections();
        connections.add(peers);
        return peers;
    }

    private void keep(SourceCalls calls, Waiting waiting) {
        keeper = new Keeper(source.name(), calls, environment.own().apply(waiting), environment.keeping());
        long pauseMs;
        do {
            Map<ReplicaId, String> stops = new LinkedHashMap<>();
            copiers.forEach(copier -> stops.putAll(copier.snapshot().unstored()));
            try {
                keeper.tick(stops);
                pauseMs = Keeper.TICK_MS;
            } catch (RuntimeException e) {
                LOG.error("A round of the mirror {} has failed", source.name(), e);
                pauseMs = SourceCluster.TIMEOUT_MS;
            }
        } while (pause(waiting, pauseMs));
    }

    /** Returns false if the thread is to end. */
    private boolean pause(Waiting waiting, long ms) {
        try {
            waiting.await(stopped, ms);
            return false;
        } catch (TimeoutException due) {
            return true;
        } catch (InterruptedException | ExecutionException e) {
            return false;
        }
    }

    private MirrorChoice choice() {
        return MirrorChoice.of(
                source.name(),
                environment.keeping().views().get().image().configs().ofCluster());
    }

    /** Lets the next round take stock, if this broker runs the rounds. */
    void renewStock() {
        Optional.ofNullable(keeper).ifPresent(Keeper::renewStock);
    }

    SourceReport report() {
        return report(false);
    }

    SourceReport report(boolean withStock) {
        return new SourceReport(
                source.name(),
                choice().topics().orElse(""),
                copiers.stream()
                        .flatMap(copier -> copier.snapshot().partitions().stream())
                        .toList(),
                Optional.ofNullable(keeper).flatMap(own -> own.report(withStock)));
    }

    /** Tries the source on a thread of its own, so that no round holds up the answer. */
    CompletableFuture<MirrorPlan> plan(MirrorPlan.Wish wish) {
        CompletableFuture<MirrorPlan> plan = new CompletableFuture<>();
        PeerCalls peers = connect();
        environment.waiters().accept("mirror-plan", waiting -> {
            try (peers) {
                var calls = new SourceCalls(source, peers, waiting);
                plan.complete(new Planner(
                                calls,
                                environment.own().apply(waiting),
                                environment.keeping().views().get(),
                                environment.keeping().nowMs().getAsLong())
                        .plan(wish));
            } catch (RuntimeException e) {
                plan.complete(MirrorPlan.failed(e.toString()));
            }
            connections.remove(peers);
        });
        return plan;
    }

    /** Ends the copying. The result completes when the keeper's thread has ended. */
    CompletableFuture<Void> stop() {
        stopped.complete(null);
        connections.forEach(PeerCalls::close);
        return ended;
    }
}
