package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;

/** Firewalls that drop the traffic to brokers' ports, or only a node's large packets. All heartbeats go on. */
record LinkFaults(SimulatedCluster cluster) {
    /** The time until a partition with two good, connected replicas takes writes. */
    static final int WRITES_WITHIN_MS = 15_000;

    /** Below the usual 1,400 bytes, since a batch must exceed it and still fit into a simulated segment. */
    static final int MTU = 1_000;

    /** Lets heartbeats and votes pass, but few batches of the metadata log. A large cluster has that with any MTU. */
    static final int TINY_MTU = 250;

    /** The packets of a node that a wrong MTU drops. */
    enum Direction {
        SENT,
        RECEIVED,
        BOTH
    }

    /** No other broker reaches this one, but it reaches them. */
    void blockPort(int id) {
        cluster.log().trace("the brokers cannot reach node " + id);
        othersThan(id).forEach(other -> cluster.network().block(other, id));
    }

    void blockClients(int id) {
        cluster.network().separate(List.of(id), cluster.clients().addresses());
    }

    /** This broker reaches no other, but they reach it. */
    void blockCallsOf(int id) {
        cluster.log().trace("node " + id + " cannot reach the brokers");
        othersThan(id).forEach(other -> cluster.network().block(id, other));
    }

    /**
     * Drops the node's larger messages, at both of its ports and to all nodes and clients.
     *
     * @param quorumMtu the limit for its controller
     */
    void dropLargePackets(int id, Direction direction, int quorumMtu) {
        cluster.log().trace("node " + id + " loses large packets: " + direction + ", in the quorum over " + quorumMtu);
        List<Integer> others = new ArrayList<>(cluster.clients().addresses());
        othersThan(id).forEach(other -> others.addAll(List.of(other, -other)));
        for (int own : List.of(id, -id)) {
            for (int other : others) {
                int bytesMax = own < 0 || other < 0 ? quorumMtu : MTU;
                if (direction != Direction.RECEIVED) {
                    cluster.network().narrow(own, other, bytesMax);
                }
                if (direction != Direction.SENT) {
                    cluster.network().narrow(other, own, bytesMax);
                }
            }
        }
    }

    void dropAnyLargePackets(int id) {
        dropLargePackets(id, cluster.anyOf(List.of(Direction.values())), cluster.anyOf(List.of(MTU, TINY_MTU)));
    }

    /** Gives a node a wrong MTU while the writers send larger batches. Returns the time until writes must go on. */
    int wrongMtu(int victim) {
        cluster.clients().padBatches(MTU);
        cluster.runUntil(
                "the batches are large", WRITES_WITHIN_MS, cluster.clients().progress(SimulatedWriter.class));
        dropAnyLargePackets(victim);
        return WRITES_WITHIN_MS;
    }

    private List<Integer> othersThan(int id) {
        return cluster.brokers().stream().filter(other -> other != id).toList();
    }

    /** One fault of a storm. */
    void strike(SimulatedHost host) {
        int id = host.id;
        switch (cluster.random().nextInt(3)) {
            case 0 -> blockPort(id);
            case 1 -> blockCallsOf(id);
            default -> dropAnyLargePackets(id);
        }
    }

    /** Blocks the ways to a broker, from it, or both. Returns the time until writes must go on. */
    int accident(int victim) {
        int kind = cluster.random().nextInt(4);
        if (kind == 0) {
            List<Integer> before = leaders();
            blockCallsOf(victim);
            cluster.runUntil(
                    "writes go on without the follower",
                    WRITES_WITHIN_MS,
                    cluster.clients().progress(SimulatedWriter.class));
            assertThat(leaders()).as("the leaders after a follower's own fault").isEqualTo(before);
            return WRITES_WITHIN_MS;
        }
        blockPort(victim);
        if (kind == 1) {
            blockCallsOf(victim);
        }
        if (cluster.random().nextBoolean()) {
            blockClients(victim);
        }
        return WRITES_WITHIN_MS;
    }

    private List<Integer> leaders() {
        return cluster.metadata().partitions().stream()
                .map(id -> cluster.metadata().of(id).leader())
                .toList();
    }
}
