package io.ottla.broker.node.simulation;

import io.ottla.broker.cli.mirror.MirrorCluster;
import io.ottla.broker.cli.mirror.MirrorReverse;
import io.ottla.broker.cli.mirror.MirrorStart;
import io.ottla.broker.cli.mirror.Promotion;
import io.ottla.broker.mirror.source.MirrorChoice;
import io.ottla.broker.peer.client.GroupOffsets;
import io.ottla.broker.peer.client.Groups;
import io.ottla.broker.peer.client.Reply;
import io.ottla.controller.configdef.TopicMirror;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * One of two simulated clusters that take turns as the source of one topic.
 *
 * @param other the name of the other site in this one's settings
 */
record DrillSite(SimulatedCluster cluster, String other) {
    static final String TOPIC = KeyedWriter.TOPIC;
    private static final String GROUP = "group";
    private static final String STATES = "__transaction_state";
    /** No offsets are copied, so only a reversal moves the group. */
    private static final MirrorChoice CHOICE =
            new MirrorChoice(Optional.of(TOPIC), "none", false, OptionalLong.empty(), Optional.empty());

    /** @param clusterOneIn one in so many sites has three nodes. A single node takes a fraction of their time */
    static ClusterPlan planWith(String other, int clusterOneIn, RandomGenerator random) {
        int nodes = random.nextInt(clusterOneIn) == 0 ? ClusterPlan.VOTERS : 1;
        String lines = MirrorChoice.key(other, "bootstrap.servers") + "=" + ClusterPlan.HOST + "1:"
                + ClusterPlan.BROKER_PORT + "\ndefault.replication.factor=" + nodes;
        return new ClusterPlan(Pace.HURRIED, nodes, Math.min(nodes, random.nextInt(1, 3)), Set.of(), id -> lines);
    }

    void found() {
        cluster.start();
        for (String topic : List.of("__consumer_offsets", STATES)) {
            cluster.create(topic, 1).forEach(cluster.clients()::forget);
        }
    }

    List<PartitionId> partitions() {
        return partitionsOf(TOPIC);
    }

    private List<PartitionId> partitionsOf(String topic) {
        return cluster.metadata().partitions().stream()
                .filter(id -> id.topic().equals(topic))
                .toList();
    }

    Optional<TopicMirror> keys() {
        return TopicMirror.of(cluster.metadata().image().configs().ofTopic(TOPIC));
    }

    boolean isIn(TopicMirror.State state) {
        return keys().filter(keys -> keys.state() == state).isPresent();
    }

    /** True if all nodes serve, and know the last change of the partitions. */
    boolean isInformed() {
        return cluster.running().stream()
                .allMatch(node -> node.isServing() && cluster.metadata().isKnownTo(node));
    }

    void write() {
        cluster.clients().writeKeys(partitions().getFirst());
        cluster.clients().writeKeyedTransactions(partitionsOf(STATES).getFirst(), partitions());
    }

    SimulatedCommand startMirror() {
        return new SimulatedCommand(
                cluster,
                (calls, out) -> new MirrorStart(new MirrorCluster(calls, calls), other, out).run(CHOICE, false));
    }

    SimulatedCommand reverse() {
        return new SimulatedCommand(
                cluster,
                (calls, out) -> new MirrorReverse(new MirrorCluster(calls, calls), other, out).run(CHOICE, false));
    }

    SimulatedCommand promote() {
        var order = new Promotion.Order(other, Set.of(), Set.of());
        return new SimulatedCommand(
                cluster, (calls, out) -> new Promotion(new MirrorCluster(calls, calls), order, out).now());
    }

    /** Gives the group an offset beyond all records of the first partition. */
    SimulatedCommand commitFarAhead() {
        PartitionId first = partitions().getFirst();
        var offset = new GroupOffsets.Offset(first.name(), first.topicId(), Integer.MAX_VALUE, "");
        return new SimulatedCommand(cluster, (calls, out) -> {
            int coordinator = Groups.coordinatorOf(calls, GROUP).orThrow(Reply::reason);
            new GroupOffsets(calls, coordinator, GROUP, false)
                    .store(List.of(offset))
                    .partitions()
                    .getFirst()
                    .orThrow(Reply::reason);
        });
    }

    /** The hosts with a replica, except those that stay away. */
    List<SimulatedHost> hostsOf(PartitionId id) {
        return cluster.metadata().of(id).replicas().toList().stream()
                .map(cluster::host)
                .filter(host -> !host.isGone())
                .toList();
    }

    void heal() {
        cluster.network().heal();
        cluster.hosts().forEach(SimulatedHost::heal);
        cluster.hosts().stream().filter(SimulatedHost::hasFailedDir).forEach(SimulatedHost::kill);
    }
}
