package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.logs.ReplicaMoves;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Node 2 has one shard, and one of two partitions on each of its two disks. */
@Tag("full")
class SlowDiskTest {
    private static final int NODE = 2;

    private final SimulatedCluster cluster = new SimulatedCluster(
            new ClusterPlan(Pace.USUAL, 3, 2, Set.of(ClusterPlan.Trait.SEVERAL_FOLDERS)), new SplittableRandom(1));
    private PartitionId slow;
    private PartitionId good;

    @BeforeEach
    void found() {
        cluster.found();
        cluster.run(1_000);
        slow = cluster.metadata().partitions().getFirst();
        good = cluster.metadata().partitions().getLast();
        assertThat(dirOf(slow)).isNotEqualTo(dirOf(good));
        cluster.operator().configure(ClusterClients.PLAIN, "internal.segment.bytes", "1000000");
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private SimulatedProcess node() {
        return cluster.running(NODE).orElseThrow();
    }

    private Path dirOf(PartitionId id) {
        return node().partition(id).log().folder().getParent();
    }

    private void letLead(int leader) {
        List.of(slow, good).forEach(id -> cluster.operator().prefer(id, leader));
        cluster.run(2_000);
    }

    /** Counts the records that the partition on the good disk commits in so many steps of the clients. */
    private long committedIn(int steps) {
        SimulatedProcess leader =
                cluster.running(cluster.metadata().of(good).leader()).orElseThrow();
        long before = leader.partition(good).highWatermark();
        for (int i = 0; i < steps; i++) {
            cluster.step(20);
        }
        return leader.partition(good).highWatermark() - before;
    }

    private void assertGoodDiskKeepsItsPace(int leader) {
        letLead(leader);
        long usual = committedIn(200);

        node().threads().speed.set(dirOf(slow), 200);
        cluster.run(2_000);

        assertThat(committedIn(200)).isGreaterThan(usual * 3 / 4);
        assertThat(cluster.metadata().of(slow).leader()).isEqualTo(leader);
        cluster.runUntil("both partitions take writes", 2_000, cluster.clients().progress(SimulatedWriter.class));
    }

    @Test
    void aLeadersSlowDiskDelaysNoPartitionOnItsOtherDisk() {
        assertGoodDiskKeepsItsPace(NODE);
    }

    @Test
    void aFollowersSlowDiskDelaysNoPartitionOnItsOtherDisk() {
        assertGoodDiskKeepsItsPace(1);
    }

    @Test
    void aPartitionCanMoveAwayFromASlowDisk() {
        letLead(NODE);
        node().threads().speed.set(dirOf(slow), 200);
        cluster.run(2_000);

        node().service()
                .orElseThrow()
                .moves()
                .order(List.of(new ReplicaMoves.Order(slow.name(), dirOf(good).toString())), codes -> {});

        cluster.runUntil("the move", 20_000, () -> dirOf(slow).equals(dirOf(good)));
    }

    @Test
    void rollsOfSmallSegmentsOnASlowDiskDelayNoPartitionOnTheOther() {
        cluster.operator().configure(ClusterClients.PLAIN, "internal.segment.bytes", "1000");
        letLead(NODE);
        int segments = node().partition(slow).log().segmentCount();

        assertGoodDiskKeepsItsPace(NODE);

        assertThat(node().partition(slow).log().segmentCount()).isGreaterThan(segments + 2);
    }

    @Test
    void aLeaderThatItsFollowersOutpaceStaysAsideUntilItsDiskRecovers() {
        letLead(NODE);

        node().threads().speed.set(dirOf(slow), 3_000);

        cluster.runUntil(
                "another leader", 20_000, () -> cluster.metadata().of(slow).leader() != NODE);
        cluster.runUntil("writes go on", 5_000, cluster.clients().progress(SimulatedWriter.class));
        for (int second = 0; second < 45; second++) {
            cluster.run(1_000);
            assertThat(cluster.metadata().of(slow).isr().contains(NODE)).isFalse();
        }
        assertThat(cluster.metadata().of(good).leader()).isEqualTo(NODE);

        node().threads().speed.heal();
        cluster.runUntil(
                "the return", 60_000, () -> cluster.metadata().of(slow).isr().contains(NODE));
    }

    @Test
    void aFollowerWhoseWritesTakeSecondsStepsAside() {
        letLead(1);

        node().threads().speed.set(dirOf(slow), 3_000);

        cluster.runUntil(
                "its leaving", 30_000, () -> !cluster.metadata().of(slow).isr().contains(NODE));
        cluster.runUntil("writes go on", 5_000, cluster.clients().progress(SimulatedWriter.class));
    }

    @Test
    void theLeaderAndAFollowerStayWhileAllDisksAreSlow() {
        cluster.operator().configure(ClusterClients.PLAIN, "min.insync.replicas", "1");
        letLead(NODE);

        for (SimulatedProcess node : cluster.running()) {
            cluster.plan().logDirs().forEach(dir -> node.threads().speed.set(dir, 2_000));
        }
        cluster.run(40_000);

        assertThat(cluster.metadata().of(slow).leader()).isEqualTo(NODE);
        assertThat(cluster.metadata().of(slow).isr().size()).isGreaterThan(1);
    }
}
