package io.ottla.broker.control.health;

import io.ottla.broker.metrics.Counter;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.Metrics;
import io.ottla.controller.ImageListener;
import io.ottla.controller.Metadata;
import io.ottla.controller.decide.election.Ballot;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ImageDelta;
import io.ottla.controller.image.ImageDelta.ChangedPartition;
import io.ottla.controller.image.LeaderRecoveryState;
import io.ottla.controller.image.NodesImage;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.TopicsImage;

/**
 * A controller's metrics about the whole cluster. Only the active controller counts elections. The gauges of the other
 * controllers are 0. So the sum over all nodes is right. Called on the controller's thread, and by the readers of the
 * metrics.
 */
public final class ClusterHealth implements ImageListener {
    private final Metadata metadata;
    private final int nodeId;
    private final Counter uncleanElections;
    private final Counter electionsByLogs;

    public ClusterHealth(Metadata metadata, int nodeId, Metrics metrics) {
        this.metadata = metadata;
        this.nodeId = nodeId;
        this.uncleanElections = metrics.counter(MetricName.of("cluster_unclean_elections_total"));
        this.electionsByLogs = metrics.counter(MetricName.of("cluster_elections_by_logs_total"));
        metrics.gauge(MetricName.of("cluster_partitions_awaiting_logs"), this::awaitingLogs);
        metrics.gauge(MetricName.of("cluster_active_controllers"), () -> isActive() ? 1 : 0);
        metrics.gauge(
                MetricName.of("cluster_catching_up_controllers"),
                () -> metadata.quorum().isCatchingUp() ? 1 : 0);
        metrics.gauge(MetricName.of("cluster_fenced_brokers"), this::fencedBrokers);
        metrics.gauge(
                MetricName.of("cluster_offline_partitions"),
                () -> counted().counts().leaderless());
        metrics.gauge(
                MetricName.of("cluster_preferred_replica_imbalance"),
                () -> counted().index().displaced().size());
    }

    private boolean isActive() {
        return metadata.quorum().leaderId().orElse(-1) == nodeId;
    }

    private long fencedBrokers() {
        return isActive()
                ? metadata.image().nodes().brokers().values().stream()
                        .filter(BrokerRegistration::fenced)
                        .count()
                : 0;
    }

    /** True if a replica could lead, but the partition waits for others. */
    private boolean awaitsLogs(PartitionRegistration partition) {
        NodesImage nodes = metadata.image().nodes();
        return !partition.hasLeader()
                && Ballot.isPossible(partition, nodes)
                && !Ballot.candidates(partition, nodes).isEmpty();
    }

    private long awaitingLogs() {
        TopicsImage topics = counted();
        return topics.counts().leaderless() == 0
                ? 0
                : topics.index().displaced().all().stream()
                        .filter(name -> awaitsLogs(topics.partition(name.topic(), name.partition())))
                        .count();
    }

    private TopicsImage counted() {
        return isActive() ? metadata.image().topics() : TopicsImage.EMPTY;
    }

    @Override
    public void onImage(ClusterImage before, ClusterImage after, ImageDelta delta) {
        for (ChangedPartition partition : delta.changedPartitions()) {
            if (isUnclean(partition) && isActive()) {
                uncleanElections.increment();
            }
            if (isByLogs(partition, after) && isActive()) {
                electionsByLogs.increment();
            }
        }
    }

    /** True if a comparison of logs has given the partition a leader. */
    static boolean isByLogs(ChangedPartition partition, ClusterImage image) {
        PartitionRegistration before = partition.before();
        if (before.hasLeader() || !partition.after().hasLeader() || !Ballot.isPossible(before, image.nodes())) {
            return false;
        }
        return !image.features().hasEligibleLeaderReplicas()
                || !before.isr().union(before.elr()).contains(partition.after().leader());
    }

    /** True if the new leader may lack committed records. It was neither in the ISR nor in the ELR. */
    static boolean isUnclean(ChangedPartition partition) {
        PartitionRegistration before = partition.before();
        PartitionRegistration after = partition.after();
        return after.hasLeader()
                && after.leaderEpoch() > before.leaderEpoch()
                && after.leaderRecoveryState() == LeaderRecoveryState.RECOVERING
                && !before.isr().contains(after.leader())
                && !before.elr().contains(after.leader());
    }
}
