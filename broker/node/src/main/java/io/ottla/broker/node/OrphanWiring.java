package io.ottla.broker.node;

import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.coordinator.guard.TransactionParts;
import io.ottla.broker.coordinator.guard.remote.OtherBrokers;
import io.ottla.broker.coordinator.orphan.AllCoordinators;
import io.ottla.broker.coordinator.orphan.Orphans;
import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.metrics.Counter;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.part.BrokerPart;
import io.ottla.broker.part.ControllerAccess;
import io.ottla.broker.part.Node;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.shard.Lazy;
import io.ottla.storage.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** Ends the transactions that their coordinators do not know. It starts once the cluster has such coordinators. */
final class OrphanWiring implements BrokerPart {
    private final String statesTopic;
    private final Lazy<Orphans> orphans;

    OrphanWiring(
            Node node,
            NetworkWiring network,
            PartitionService service,
            TransactionParts transactions,
            Optional<OtherBrokers> others) {
        statesTopic = transactions.coordinators().topic();
        Optional<OtherBrokers> asked = others.map(brokers -> onOwnConnections(brokers, node, network));
        Counter aborts = node.metrics().counter(MetricName.of("transactions_orphaned_total"));
        orphans = new Lazy<>(() -> new Orphans(
                service.partitions(),
                node.settings().transactions().transactions(),
                new AllCoordinators(transactions.coordinators(), service.views()::current, asked),
                transactions.markers(),
                aborts));
        transactions
                .lostMarkers()
                .searchWith((partition, producerId, turn) -> orphans.get().pursue(partition, producerId, turn));
        node.metrics()
                .gauge(
                        MetricName.of("transactions_hanging"),
                        () -> found(Orphans::hanging).size());
    }

    /** An answer may wait until a coordinator has read its log, and would hold up those behind it. */
    private static OtherBrokers onOwnConnections(OtherBrokers brokers, Node node, NetworkWiring network) {
        PeerCalls peers = network.connections(network.toBrokers());
        node.parts().add("The connections for questions about transactions", peers::close);
        return new OtherBrokers(
                brokers.nodeId(), brokers.listener(), brokers.images(), peers, peers, brokers.timeoutMs());
    }

    @Override
    public void follow(ControllerAccess cluster) {
        cluster.controller().addListener((before, after, delta) -> {
            if (after.topics().topic(statesTopic) != null) {
                orphans.get();
            }
        });
    }

    private <T> List<T> found(Function<Orphans, List<T>> which) {
        return orphans.ifMade().map(which).orElse(List.of());
    }

    @Override
    public List<Sign> signs() {
        Map<TopicPartition, Long> firstOffsets = new TreeMap<>();
        found(Orphans::hanging).forEach(one -> firstOffsets.merge(one.partition(), one.firstOffset(), Math::min));
        List<Sign> signs = new ArrayList<>();
        firstOffsets.forEach((partition, offset) ->
                signs.add(new Sign(Sign.Type.TRANSACTION_HANGS, Optional.of(partition), 1, offset.toString())));
        found(Orphans::aborted).forEach(one -> signs.add(Sign.ofPartition(Sign.Type.TRANSACTION_ABORTED, one)));
        return signs;
    }
}
