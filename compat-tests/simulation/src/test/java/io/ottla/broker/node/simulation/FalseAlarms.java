package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.image.PartitionRegistration;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** Disturbances that look like failures, and that Kafka sits out. Each lasts for less than a broker's session. */
record FalseAlarms(SimulatedCluster cluster) {
    private static final int LONGEST_MS = 7_000;
    private static final int SHORTEST_MS = 4_000;

    /** The time in which late suspicions would show. */
    private static final int AFTERMATH_MS = 5_000;

    private static final int LOOK_MS = 200;
    private static final int WRITES_WITHIN_MS = 3_000;

    enum Kind {
        ALL_PAUSE,
        ALL_CLOCKS_JUMP,
        ALL_LINKS_SLOW,
        BROKER_LINKS_SLOW,
        ALL_LINKS_CUT,
        BROKER_LINKS_CUT,
        QUORUM_CUT,
        ONE_CUT_FROM_QUORUM,
        ONE_SLOW_TO_QUORUM
    }

    /** Causes any of them. Returns the time until writes must go on. */
    int accident(int victim) {
        cause(cluster.anyOf(List.of(Kind.values())), victim);
        return WRITES_WITHIN_MS;
    }

    /** Fails if a leader changes, or a partition has too few in-sync replicas for a write. */
    void cause(Kind kind, int victim) {
        int lengthMs = cluster.random().nextInt(SHORTEST_MS, LONGEST_MS);
        cluster.log().trace(kind + " for " + lengthMs + " ms");
        List<Integer> before = leaderEpochs();
        SimulatedNetwork network = cluster.network();
        Runnable beginning = switch (kind) {
            case ALL_PAUSE ->
                () -> cluster.running()
                        .forEach(node -> node.pause(lengthMs - cluster.random().nextInt(1_000)));
            case ALL_CLOCKS_JUMP -> this::setAllClocks;
            case ALL_LINKS_SLOW -> () -> onLinks((from, to) -> true, slowBy(lengthMs / 10));
            case BROKER_LINKS_SLOW -> () -> onLinks(FalseAlarms::joinsBrokers, slowBy(lengthMs / 3));
            case ALL_LINKS_CUT -> () -> onLinks((from, to) -> true, network::cut);
            case BROKER_LINKS_CUT -> () -> onLinks(FalseAlarms::joinsBrokers, network::cut);
            case QUORUM_CUT -> this::cutQuorum;
            case ONE_CUT_FROM_QUORUM -> () -> cutFromQuorum(victim);
            case ONE_SLOW_TO_QUORUM -> () -> onLinks(toQuorumOf(victim), slowBy(lengthMs / 3));
        };
        beginning.run();
        watch(lengthMs);
        network.mend();
        watch(AFTERMATH_MS);
        assertThat(leaderEpochs()).as("the leader epochs after %s", kind).isEqualTo(before);
    }

    private void watch(int ms) {
        for (int leftMs = ms; leftMs > 0; leftMs -= LOOK_MS) {
            cluster.run(Math.min(leftMs, LOOK_MS));
            assertThat(partitions())
                    .allMatch(partition ->
                            partition.isr().size() >= cluster.plan().minInSync());
        }
    }

    private List<Integer> leaderEpochs() {
        return partitions().stream().map(PartitionRegistration::leaderEpoch).toList();
    }

    private void setAllClocks() {
        long byMs = cluster.anyOf(List.of(HostClock.BEHIND_MS, -HostClock.BEHIND_MS));
        cluster.hosts().forEach(host -> {
            host.clock.setOffBy(byMs);
            host.clock.noteSetAhead(byMs);
        });
    }

    /** No controller reaches another node. Brokers and clients still reach all brokers. */
    void cutQuorum() {
        cluster.brokers().forEach(this::cutFromQuorum);
    }

    void cutFromQuorum(int id) {
        onLinks(toQuorumOf(id), cluster.network()::cut);
    }

    List<PartitionRegistration> partitions() {
        return cluster.metadata().partitions().stream()
                .map(cluster.metadata()::of)
                .toList();
    }

    private static boolean joinsBrokers(int from, int to) {
        return from > 0 && to > 0;
    }

    private static BiPredicate<Integer, Integer> toQuorumOf(int id) {
        return (from, to) -> !joinsBrokers(from, to) && (Math.abs(from) == id || Math.abs(to) == id);
    }

    private BiConsumer<Integer, Integer> slowBy(int delayMs) {
        return (from, to) -> cluster.network().slowDown(from, to, delayMs);
    }

    private void onLinks(BiPredicate<Integer, Integer> isChosen, BiConsumer<Integer, Integer> fault) {
        List<Integer> addresses =
                cluster.brokers().stream().flatMap(id -> Stream.of(id, -id)).toList();
        for (int from : addresses) {
            for (int to : addresses) {
                if (Math.abs(from) != Math.abs(to) && isChosen.test(from, to)) {
                    fault.accept(from, to);
                }
            }
        }
    }
}
