package io.ottla.broker.node.simulation;

import io.ottla.controller.decide.partition.ElectLeaders;
import io.ottla.controller.image.PartitionRegistration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Changes the leaders and the replicas of partitions in a {@link SimulatedCluster}. */
record ElectionFaults(SimulatedCluster cluster) {
    private static final int SLOW_MAX_MS = 600;

    /** Makes a random replica the leader, if it is in sync. */
    void elect(PartitionId id) {
        cluster.operator()
                .prefer(id, cluster.anyOf(cluster.metadata().of(id).replicas().toList()));
    }

    /**
     * Lets another replica lead a partition for a moment, and then the old leader again. The old leader may learn of
     * both elections at the same time. It then never becomes a follower, although other replicas may have truncated
     * their logs.
     */
    void electForAMoment(PartitionId id) {
        PartitionRegistration now = cluster.metadata().of(id);
        cluster.running(now.leader())
                .filter(leader -> now.replicas().size() > 1)
                .ifPresent(leader -> {
                    leader.threads().slowMetadata(cluster.random().nextInt(SLOW_MAX_MS));
                    cluster.operator()
                            .prefer(
                                    id,
                                    cluster.anyOf(
                                            now.replicas().without(leader.id).toList()));
                    cluster.network()
                            .later(
                                    cluster.random().nextInt(SLOW_MAX_MS / 2),
                                    () -> cluster.operator().prefer(id, leader.id));
                });
    }

    /** Moves a partition to random brokers. */
    void reassign(PartitionId id) {
        List<Integer> all = new ArrayList<>(cluster.brokers());
        Collections.shuffle(all, cluster.random());
        cluster.operator()
                .reassign(
                        id,
                        List.copyOf(all.subList(
                                0, cluster.metadata().of(id).replicas().size())));
    }

    /** Asks for an unclean election in each partition without a leader. It may leave out the logs of {@code away}. */
    void electByHand(List<SimulatedHost> away) {
        for (PartitionId id : cluster.metadata().partitions()) {
            PartitionRegistration now = cluster.metadata().of(id);
            if (!now.hasLeader()) {
                cluster.checks().of(id).ifPresent(records -> records.accepted.mayLeaveOut(away, now.leaderEpoch()));
                cluster.excuses().noteStep("kafka-leader-election");
                cluster.operator().elect(ElectLeaders.Kind.UNCLEAN, id);
            }
        }
    }
}
