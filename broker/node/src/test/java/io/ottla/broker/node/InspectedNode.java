package io.ottla.broker.node;

import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.api.sign.Viewer;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.part.machine.Machine;
import io.ottla.broker.schemas.SchemaService;
import io.ottla.broker.schemas.wiring.SchemaPart;
import io.ottla.broker.status.ClusterState;
import io.ottla.broker.status.Durability;
import io.ottla.broker.status.Owners;
import io.ottla.broker.status.rule.Status;
import io.ottla.broker.tier.wiring.TierPart;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** For tests in other packages: starts a node on any machine, and shows its partitions. */
public final class InspectedNode {
    private static final int BROKER_ID_MAX = 9;

    private final NodeStart start;

    public InspectedNode(NodeConfig settings, Machine machine, Consumer<Throwable> onFatal) {
        start = new NodeStart(settings, machine, onFatal);
    }

    public RunningBroker start() {
        return start.start();
    }

    public long remoteCacheBytes() {
        return start.parts()
                .find(TierPart.class)
                .map(TierPart::reads)
                .map(reads -> reads.counts().cacheBytes())
                .orElse(0L);
    }

    /** The broker's findings about itself, each with its cause, for a viewer with these rights. */
    public List<String> conditions(Set<String> topics, boolean seesCluster) {
        List<Sign> signs = Sign.shown(
                start.broker().orElseThrow().faults().signs(),
                new Viewer(seesCluster, topics::contains, topics::contains, group -> true));
        // A sign may be about another broker.
        List<ClusterState.Broker> brokers = IntStream.rangeClosed(0, BROKER_ID_MAX)
                .mapToObj(id -> new ClusterState.Broker(
                        id,
                        "",
                        ClusterState.Presence.RUNNING,
                        Optional.empty(),
                        List.of(),
                        id == 0 ? signs : List.of()))
                .toList();
        var state = new ClusterState(
                0,
                "",
                brokers,
                Optional.empty(),
                List.of(),
                List.of(),
                List.of(),
                Durability.UNKNOWN,
                List.of(),
                Owners.NONE);
        return Status.of(state).findings().stream()
                .map(one -> one.sentence() + ". " + one.cause())
                .toList();
    }

    /** Makes the schema registry at the first call. Called after the start. */
    public SchemaService schemas() {
        return start.parts().find(SchemaPart.class).orElseThrow().service();
    }

    /** Empty until the data folders are open. */
    public Optional<PartitionService> partitions() {
        return start.broker().map(BrokerRole::partitions);
    }
}
