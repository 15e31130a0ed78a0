package io.ottla.broker.node;

import io.ottla.broker.coordinator.guard.TransactionParts;
import io.ottla.broker.coordinator.guard.remote.OtherBrokers;
import io.ottla.broker.coordinator.orphan.AllCoordinators;
import io.ottla.broker.coordinator.orphan.Orphans;
import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.metrics.Counter;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.observe.console.Condition;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.shard.Lazy;
import io.ottla.storage.TopicPartition;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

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

    private List<TopicPartition> found(Function<Orphans, List<TopicPartition>> which) {
        return orphans.ifMade().map(which).orElse(List.of());
    }

    @Override
    public List<Condition> conditions(Set<String> topics, boolean seesCluster) {
        return Stream.concat(
                        first(found(Orphans::hanging), topics)
                                .map(partition -> new Condition(
                                        Condition.Level.BAD,
                                        "A transaction hangs in " + partition + " and stops read_committed consumers."
                                                + " Start all brokers, or abort it by kafka-transactions.",
                                        "topics/" + partition.topic())),
                        first(found(Orphans::aborted), topics)
                                .map(partition -> new Condition(
                                        Condition.Level.WARNING,
                                        "A transaction in " + partition + " was aborted, since no coordinator knew"
                                                + " it. Check if its application misses the records.",
                                        "topics/" + partition.topic())))
                .toList();
    }

    private static Stream<TopicPartition> first(List<TopicPartition> partitions, Set<String> topics) {
        return partitions.stream().filter(one -> topics.contains(one.topic())).limit(1);
    }
}
