package io.ottla.broker.node.simulation;

import java.util.List;

/**
 * The power fails while one node is away. No operator helps, and that node stays down while the cluster is checked. Each
 * accident returns the time until writes must go on.
 */
record AbsentNode(SimulatedCluster cluster, SimulatedHost absent) {
    /** The leaders need this long to see that a node is fenced, and to flush the records that it may have. */
    static final int SETTLES_MS = 2_000;

    static final int SERVES_WITHIN_MS = 45_000;

    /** The node has left some time before the power fails. */
    int afterItsDeparture() {
        leave();
        return failPowerOfOthers();
    }

    /** The same for a topic with two replicas, whose remaining node alone is reset. */
    int withTwoReplicas() {
        SimulatedHost other = cluster.anyOf(others());
        List<Integer> pair = List.of(absent.id, other.id);
        cluster.operator().configure(ClusterClients.PLAIN, "min.insync.replicas", "1");
        for (PartitionId id : cluster.create(ClusterClients.PLAIN, 1)) {
            cluster.runUntil(id + " has two replicas", SERVES_WITHIN_MS, () -> {
                cluster.operator().reassign(id, pair);
                return cluster.metadata().of(id).replicas().toList().equals(pair);
            });
        }
        leave();
        return failPowerWhenSettled(List.of(other));
    }

    /**
     * The power fails so soon that the node may have the only copy of some records. The cluster may wait for the node,
     * and must not elect a leader that lacks those records.
     */
    int duringItsDeparture() {
        end();
        cluster.run(cluster.random().nextInt(cluster.anyOf(List.of(300, 1_000, 5_000))));
        failPower(others());
        cluster.run(SERVES_WITHIN_MS);
        absent.kill();
        absent.start();
        return SERVES_WITHIN_MS;
    }

    /** Cuts the power of the other nodes, which have served without the node. */
    int failPowerOfOthers() {
        return failPowerWhenSettled(others());
    }

    private int failPowerWhenSettled(List<SimulatedHost> hosts) {
        absent.neverReturn();
        cluster.runUntil(
                "writes go on without the node",
                SERVES_WITHIN_MS,
                () -> !cluster.metadata().image().nodes().isActive(absent.id)
                        && cluster.metadata().image().topics().counts().leaderless() == 0);
        cluster.run(SETTLES_MS + cluster.random().nextInt(6_000));
        failPower(hosts);
        long untilMs = cluster.network().nowMs() + SERVES_WITHIN_MS;
        cluster.runUntil(
                "all partitions have leaders again without the node",
                SERVES_WITHIN_MS,
                () -> hosts.stream()
                                .allMatch(host -> host.process()
                                        .filter(SimulatedProcess::isServing)
                                        .filter(cluster.metadata()::isKnownTo)
                                        .isPresent())
                        && cluster.metadata().image().topics().counts().leaderless() == 0);
        return (int) (untilMs - cluster.network().nowMs());
    }

    private void failPower(List<SimulatedHost> hosts) {
        hosts.forEach(SimulatedHost::losePower);
        hosts.forEach(SimulatedHost::start);
    }

    private void leave() {
        end();
        cluster.runUntil(
                "the node has ended", SERVES_WITHIN_MS, () -> absent.process().isEmpty());
    }

    private void end() {
        switch (cluster.random().nextInt(3)) {
            case 0 -> absent.process().orElseThrow().stop();
            case 1 -> absent.kill();
            default -> absent.losePower();
        }
    }

    private List<SimulatedHost> others() {
        return cluster.hosts().stream().filter(host -> host != absent).toList();
    }
}
