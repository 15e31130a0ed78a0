package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

/** Firewalls that drop the traffic to brokers' ports. The controllers' ports stay open, so all heartbeats go on. */
record LinkFaults(SimulatedCluster cluster) {
    /** The time until a partition with two good, connected replicas takes writes. */
    static final int WRITES_WITHIN_MS = 15_000;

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

    private List<Integer> othersThan(int id) {
        return cluster.brokers().stream().filter(other -> other != id).toList();
    }

    /** One fault of a storm. */
    void strike() {
        int id = cluster.anyOf(cluster.brokers());
        if (cluster.random().nextBoolean()) {
            blockPort(id);
        } else {
            blockCallsOf(id);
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
