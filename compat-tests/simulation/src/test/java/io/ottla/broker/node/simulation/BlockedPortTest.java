package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.decide.partition.ElectLeaders;
import io.ottla.controller.image.PartitionRegistration;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Firewalls stand between brokers whose heartbeats go on. Node 1 leads a partition, and node 2 is next in line. */
@Tag("full")
class BlockedPortTest {
    private final SimulatedCluster cluster = new SimulatedCluster(
            new ClusterPlan(Pace.USUAL, 3, 2, Set.of(), id -> "leader.imbalance.check.interval.seconds=2"),
            new SplittableRandom(1));
    private final LinkFaults links = new LinkFaults(cluster);
    private final PartitionId id;

    BlockedPortTest() {
        cluster.start();
        cluster.operator().createTopic(ClusterClients.PLAIN, List.of(1, 2, 3));
        cluster.run(1_000);
        id = cluster.metadata().partitions().getFirst();
        awaitWrites();
    }

    @AfterEach
    void noRecordIsLost() {
        try (cluster) {
            new Healing(cluster).run();
        }
    }

    private PartitionRegistration partition() {
        return cluster.metadata().of(id);
    }

    private boolean missesABroker(int node) {
        return cluster.running(node).orElseThrow().shows("unreachable_brokers");
    }

    private void awaitWrites() {
        cluster.runUntil(
                "writes go on", LinkFaults.WRITES_WITHIN_MS, cluster.clients().progress(SimulatedWriter.class));
    }

    @Test
    void theLeadLeavesABlockedPortAndReturnsOnlyAfterTheFault() {
        links.blockPort(1);
        links.blockClients(1);
        awaitWrites();

        cluster.run(40_000);
        cluster.operator().elect(ElectLeaders.Kind.PREFERRED, id);
        cluster.run(1_000);
        assertThat(partition().leaderEpoch()).isEqualTo(1);
        assertThat(partition().isr().toList()).contains(1);
        assertThat(cluster.brokers()).filteredOn(this::missesABroker).containsExactly(2, 3);

        cluster.network().mend();
        cluster.runUntil("node 1 leads again", 40_000, () -> partition().leader() == 1);
        assertThat(cluster.brokers()).noneMatch(this::missesABroker);
    }

    @Test
    void theConsoleNamesTheBlockedBrokerToViewersOfTheCluster() {
        SimulatedProcess follower = cluster.running(2).orElseThrow();
        links.blockPort(1);
        cluster.runUntil("node 2 misses a broker", LinkFaults.WRITES_WITHIN_MS, () -> missesABroker(2));

        assertThat(follower.conditions()).singleElement().asString().contains("cannot reach broker 1 at", "firewall");
        assertThat(follower.conditions(Set.of(id.topic()), false)).isEmpty();

        cluster.network().mend();
        cluster.runUntil("the line is gone", 40_000, () -> follower.conditions().isEmpty());
    }

    @Test
    void aPortThatOpensAndClosesCostsOneChangeOfLeader() {
        for (int round = 0; round < 3; round++) {
            links.blockPort(1);
            cluster.run(10_000);
            cluster.network().mend();
            cluster.run(10_000);
        }

        assertThat(partition().leaderEpoch()).isEqualTo(1);
    }

    @Test
    void theBlockedBrokerKeepsNoLeadAfterAFailover() {
        links.blockPort(1);
        awaitWrites();
        cluster.run(2_000);

        cluster.host(2).kill();

        awaitWrites();
        assertThat(partition().leader()).isEqualTo(3);
    }

    @Test
    void ofTwoBlockedBrokersNeitherLeads() {
        links.blockPort(1);
        links.blockPort(2);

        awaitWrites();
        assertThat(partition().leader()).isEqualTo(3);
    }

    @Test
    void aFollowerWithAFaultOfItsOwnLeavesTheInSyncReplicas() {
        links.blockCallsOf(2);

        awaitWrites();
        assertThat(partition().isr().toList()).containsExactly(1, 3);
        assertThat(partition().leaderEpoch()).isZero();
    }

    @Test
    void nothingChangesWhileNoBrokerReachesAnother() {
        PartitionRegistration before = partition();

        cluster.brokers().forEach(links::blockPort);
        cluster.run(20_000);

        assertThat(partition()).isEqualTo(before);
    }
}
