package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.image.PartitionRegistration;
import io.ottla.storage.disk.sim.SimulatedDisk.Operation;
import io.ottla.testkit.Guarantee;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Syncs or reads are slow or hang. Node 2 has one shard, and one of two partitions on each of its disks, if it has two. */
@Tag("full")
@Guarantee("slow-disk")
class SickDiskTest {
    private static final int NODE = 2;
    private static final String WITHOUT_CLIENTS = TieredPlan.TOPIC;

    private SimulatedCluster cluster;
    private SickDisks disks;
    private PartitionId sick;
    private PartitionId good;

    private void found(int leader, ClusterPlan.Trait... traits) {
        ClusterPlan plan = new ClusterPlan(Pace.USUAL, 3, 2, Set.of(traits));
        int seed = 0;
        do {
            Optional.ofNullable(cluster).ifPresent(SimulatedCluster::close);
            cluster = new SimulatedCluster(plan, new SplittableRandom(++seed));
            cluster.found();
        } while (node().service().orElseThrow().partitions().shards().size() > 1);
        disks = new SickDisks(cluster);
        cluster.run(1_000);
        sick = cluster.metadata().partitions().getFirst();
        good = cluster.metadata().partitions().getLast();
        List.of(sick, good).forEach(id -> cluster.operator().prefer(id, leader));
        cluster.run(2_000);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private SimulatedProcess node() {
        return cluster.running(NODE).orElseThrow();
    }

    private Path sickDir() {
        return node().partition(sick).log().folder().getParent();
    }

    private PartitionId createSoleReplica() {
        cluster.operator().createTopic(WITHOUT_CLIENTS, List.of(NODE));
        cluster.run(1_000);
        return cluster.metadata().partitions().stream()
                .filter(id -> id.topic().equals(WITHOUT_CLIENTS))
                .findFirst()
                .orElseThrow();
    }

    private void awaitHandover() {
        cluster.runUntil(
                "the others take over",
                SickDisks.HANDOVER_MS,
                () -> !cluster.metadata().of(sick).isr().contains(NODE));
    }

    private void assertNoBrokerIsFencedFor(int seconds) {
        for (int step = 0; step < 5 * seconds; step++) {
            cluster.run(200);
            assertThat(cluster.brokers()).allMatch(cluster.metadata().image().nodes()::isActive);
        }
    }

    @Test
    void producersThatWaitForNoDiskGoOnWhileSyncsHangOnAllNodes() {
        found(NODE, ClusterPlan.Trait.NO_WAIT_FOR_DISK);

        disks.delayAll(Operation.FORCE, SickDisks.HANG_MS);
        disks.writeFor(40_000);

        assertThat(node().conditions()).anyMatch(text -> text.contains("A disk of broker 2 hangs"));
        disks.heal();
        disks.writeFor(15_000);
    }

    @Test
    void noBrokerLeavesWhileTheDataDisksOfAllHang() {
        found(NODE, ClusterPlan.Trait.SEVERAL_FOLDERS, ClusterPlan.Trait.FLUSHES);
        PartitionRegistration before = cluster.metadata().of(sick);

        for (SimulatedProcess node : cluster.running()) {
            cluster.plan().logDirs().forEach(dir -> disks.delay(node, Operation.FORCE, dir, SickDisks.HANG_MS));
        }

        assertNoBrokerIsFencedFor(20);
        assertThat(cluster.metadata().of(sick)).isEqualTo(before);
    }

    @Test
    void aBrokerWhoseSyncsHangStaysWhileWritesNeedIt() {
        found(NODE, ClusterPlan.Trait.SEVERAL_FOLDERS, ClusterPlan.Trait.NO_WAIT_FOR_DISK);
        cluster.host(3).kill();
        cluster.run(6_000);

        disks.delay(node(), Operation.FORCE, sickDir(), SickDisks.HANG_MS);

        disks.writeFor(45_000);
    }

    @ParameterizedTest
    @ValueSource(longs = {2_000, SickDisks.HANG_MS})
    void byDefaultALeaderWithSickSyncsHandsOver(long syncMs) {
        found(NODE, ClusterPlan.Trait.SEVERAL_FOLDERS);

        disks.delay(node(), Operation.FORCE, sickDir(), syncMs);
        awaitHandover();

        assertThat(node().conditions()).anyMatch(text -> text.contains(sickDir().toString()));
        disks.writeFor(15_000);
    }

    @Test
    void aFormerLeaderReturnsOnceItsSyncsAreQuickAgain() {
        found(NODE, ClusterPlan.Trait.SEVERAL_FOLDERS);
        disks.delay(node(), Operation.FORCE, sickDir(), 2_000);
        awaitHandover();
        cluster.run(10_000);

        disks.heal();
        cluster.run(SickDisks.HANDOVER_MS);

        for (int second = 0; second < 10; second++) {
            assertThat(cluster.metadata().of(sick).isr().toList()).contains(NODE);
            cluster.run(1_000);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {2_000, 8_000})
    void aFormerLeaderStaysWhileNoWriteWaitsForItsSyncs(long syncMs) {
        found(NODE, ClusterPlan.Trait.SEVERAL_FOLDERS);
        cluster.operator().configure(ClusterClients.PLAIN, "internal.segment.bytes", "10000000");
        cluster.run(1_000);
        disks.delay(node(), Operation.FORCE, sickDir(), 2_000);
        cluster.run(3_000);
        cluster.operator().prefer(sick, 1);
        cluster.run(3_000);

        disks.delay(node(), Operation.FORCE, sickDir(), syncMs);

        assertNoBrokerIsFencedFor(25);
        assertThat(cluster.metadata().of(good).leader()).isEqualTo(NODE);
        assertThat(cluster.metadata().of(sick).isr().toList()).contains(NODE);
    }

    @Test
    void byDefaultNoWriteWaitsForAFollowersSyncs() {
        found(1, ClusterPlan.Trait.SEVERAL_FOLDERS);

        cluster.plan().logDirs().forEach(dir -> disks.delay(node(), Operation.FORCE, dir, 4_000));

        disks.writeFor(15_000);
    }

    @ParameterizedTest
    @CsvSource({"2, 2000", "1, 3600000"})
    void onlyTheReplicasThatWaitForSickSyncsStepAside(int leader, long syncMs) {
        found(leader, ClusterPlan.Trait.SEVERAL_FOLDERS, ClusterPlan.Trait.FLUSHES);
        cluster.operator().configure(ClusterClients.PLAIN, "internal.segment.bytes", "1000000");
        PartitionId sole = createSoleReplica();

        disks.delay(node(), Operation.FORCE, sickDir(), syncMs);
        awaitHandover();

        assertThat(node().conditions()).anyMatch(text -> text.contains(sickDir().toString()));
        disks.writeFor(45_000);
        assertThat(cluster.metadata().of(good).isr().size()).isEqualTo(3);
        assertThat(cluster.metadata().of(sole).leader()).isEqualTo(NODE);
        disks.heal();
        cluster.runUntil(
                "the return", 90_000, () -> cluster.metadata().of(sick).isr().contains(NODE));
        cluster.runUntil(
                "the end of the finding", 10_000, () -> node().conditions().isEmpty());
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"1, 2000", "2, 3600000"})
    void aSlowFollowerAndAHungLeaderStepAsideToo(int leader, long syncMs) {
        onlyTheReplicasThatWaitForSickSyncsStepAside(leader, syncMs);
    }

    @ParameterizedTest
    @CsvSource("2, 3600000")
    void othersTakeOverIfTheMetadataLogSharesTheSickDisk(int leader, long syncMs) {
        found(leader, ClusterPlan.Trait.FLUSHES);
        createSoleReplica();

        disks.delay(node(), Operation.FORCE, sickDir(), syncMs);
        cluster.run(SickDisks.HANDOVER_MS - 3_000);

        disks.writeFor(45_000);
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"2, 2000", "1, 2000", "1, 3600000"})
    void othersAlsoTakeOverFromASlowLeaderAndFromAFollower(int leader, long syncMs) {
        othersTakeOverIfTheMetadataLogSharesTheSickDisk(leader, syncMs);
    }

    @Test
    void aBrokerWhoseMetadataLogHangsIsPassedOverInElections() {
        found(1);
        createSoleReplica();
        disks.delay(node(), Operation.FORCE, StoredFiles.ROOT, SickDisks.HANG_MS);
        cluster.run(20_000);
        assertThat(cluster.metadata().of(sick).isr().contains(NODE)).isTrue();

        cluster.operator().prefer(sick, NODE);

        disks.writeFor(5_000);
        assertThat(cluster.metadata().of(sick).leader()).isEqualTo(1);
    }

    @Test
    void slowSyncsOfAFollowerDelayNoPartitionOnItsOtherDisk() {
        found(1, ClusterPlan.Trait.SEVERAL_FOLDERS, ClusterPlan.Trait.FLUSHES);
        long usual = committedOnGoodDisk();

        disks.delay(node(), Operation.FORCE, sickDir(), 400);
        cluster.run(4_000);

        assertThat(committedOnGoodDisk()).isGreaterThan(usual * 3 / 4);
    }

    private long committedOnGoodDisk() {
        long before = node().partition(good).highWatermark();
        for (int step = 0; step < 200; step++) {
            cluster.step(20);
        }
        return node().partition(good).highWatermark() - before;
    }

    @Test
    void theLeaderStaysWhileAllSyncsAreSlow() {
        found(NODE, ClusterPlan.Trait.SEVERAL_FOLDERS, ClusterPlan.Trait.FLUSHES);

        for (SimulatedProcess node : cluster.running()) {
            cluster.plan().logDirs().forEach(dir -> disks.delay(node, Operation.FORCE, dir, 1_200));
        }

        for (int second = 0; second < 60; second++) {
            assertNoBrokerIsFencedFor(1);
            assertThat(cluster.metadata().of(sick).leader()).isEqualTo(NODE);
            assertThat(cluster.metadata().of(sick).isr().size()).isGreaterThan(1);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {3_000, SickDisks.HANG_MS})
    void aConsumerGetsOldRecordsElsewhereIfTheLeadersReadsAreSick(long readMs) {
        found(NODE, ClusterPlan.Trait.SEVERAL_FOLDERS);
        PartitionId sole = createSoleReplica();
        cluster.run(30_000);
        CommittedRecords records = cluster.checks().of(sick).orElseThrow();
        long end = records.end();

        node().partition(sick).log().coldReads().distrust();
        disks.delay(node(), Operation.READ, sickDir(), readMs);
        cluster.clients().readAgain(records);

        awaitHandover();
        assertThat(node().conditions()).anyMatch(text -> text.contains(sickDir().toString()));
        cluster.runUntil("the old records", 30_000, () -> cluster.clients().hasReadTo(sick, end));
        assertThat(cluster.metadata().of(sole).leader()).isEqualTo(NODE);
    }
}
