package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.node.simulation.LinkFaults.Direction;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.testkit.Guarantee;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The network drops one node's large packets, and passes its heartbeats and all other small messages. */
@Tag("long")
@Guarantee("large-packets")
class WrongMtuTest {
    private String settings = "leader.imbalance.check.interval.seconds=2";

    private final SimulatedCluster cluster =
            new SimulatedCluster(new ClusterPlan(Pace.USUAL, 3, 2, Set.of(), id -> settings), new SplittableRandom(1));
    private final LinkFaults links = new LinkFaults(cluster);

    @AfterEach
    void noRecordIsLost() {
        try (cluster) {
            new Healing(cluster).run();
        }
    }

    private int activeController() {
        return cluster.operator().activeController().orElseThrow().id;
    }

    private PartitionId create(String topic, int leader) {
        cluster.operator().createTopic(topic, List.of(leader, leader % 3 + 1, (leader + 1) % 3 + 1));
        cluster.run(1_000);
        return cluster.metadata().partitions().stream()
                .filter(id -> id.topic().equals(topic))
                .findFirst()
                .orElseThrow();
    }

    private PartitionId writeLargeBatchesTo(int leader) {
        cluster.clients().padBatches(LinkFaults.MTU);
        PartitionId id = create(ClusterClients.PLAIN, leader);
        awaitWrites();
        return id;
    }

    private void awaitWrites() {
        cluster.runUntil(
                "writes go on", LinkFaults.WRITES_WITHIN_MS, cluster.clients().progress(SimulatedWriter.class));
    }

    @ParameterizedTest
    @EnumSource
    void theLeadLeavesTheNodeAndReturnsOnlyAfterTheFault(Direction direction) {
        cluster.start();
        int victim = activeController() % 3 + 1;
        PartitionId id = writeLargeBatchesTo(victim);

        links.dropLargePackets(victim, direction, LinkFaults.MTU);
        awaitWrites();

        cluster.clients().padBatches(0);
        cluster.run(65_000);
        assertThat(cluster.metadata().of(id).leaderEpoch()).isEqualTo(1);

        cluster.network().mend();
        cluster.runUntil(
                "it leads again", 70_000, () -> cluster.metadata().of(id).leader() == victim);
    }

    @ParameterizedTest
    @EnumSource
    void anActiveControllerWhoseBatchesAreDroppedIsReplaced(Direction direction) {
        cluster.start();
        int victim = activeController();
        writeLargeBatchesTo(victim);
        List.of("second", "third", "fourth", "fifth").forEach(topic -> create(topic, victim));

        links.dropLargePackets(victim, direction, LinkFaults.TINY_MTU);

        awaitWrites();
    }

    @Test
    void aFollowerStaysOutOfSyncAlsoWhereItHasAllRecords() {
        cluster.start();
        int leader = activeController();
        int victim = leader % 3 + 1;
        PartitionId idle = create("idle", leader);

        links.dropLargePackets(victim, Direction.SENT, LinkFaults.MTU);
        cluster.run(LinkFaults.WRITES_WITHIN_MS);
        PartitionRegistration without = cluster.metadata().of(idle);
        cluster.run(10_000);

        assertThat(without.isr().toList()).hasSize(2).doesNotContain(victim);
        assertThat(cluster.metadata().of(idle)).isEqualTo(without);

        cluster.host(victim % 3 + 1).kill();
        cluster.runUntil(
                "it is back, since writes need it",
                LinkFaults.WRITES_WITHIN_MS,
                () -> cluster.metadata().of(idle).isr().contains(victim));
    }

    @Test
    void aLeaderKeepsTheLeadIfAllFetchesWaitLongOnASoundNetwork() {
        settings = "replica.fetch.wait.max.ms=20000";
        cluster.start();
        PartitionId id = create("idle", 1);
        PartitionRegistration before = cluster.metadata().of(id);

        cluster.run(45_000);

        assertThat(cluster.metadata().of(id)).isEqualTo(before);
    }
}
