package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.repair.HoleReport;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.log.OffsetRange;
import io.ottla.storage.segment.AbortedTransaction;
import io.ottla.testkit.Guarantee;
import io.ottla.wire.batch.RecordBatch;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The operator gives up records that no running replica has. */
@Tag("full")
@Guarantee("given-up-range")
class GivenUpRangeTest {
    private static final long PRODUCER_ID = 1L << 41;
    private static final int EPOCH_LOW_BYTE = 15;
    private static final OffsetRange TRANSACTIONS = new OffsetRange(0, 4);

    @Test
    void anotherPartitionLosesNothingIfItsLeaderFailsAfterwards() {
        try (var cluster = new SimulatedCluster(new ClusterPlan(Pace.USUAL, 3, 1, Set.of()), new SplittableRandom(1))) {
            cluster.excuses().allow(Excuse.LAST_COPY_DAMAGED, Excuse.OPERATOR_GIVES_UP);
            cluster.found();
            CommittedRecords damaged = moved(cluster, 0, List.of(1, 3));
            CommittedRecords intact = moved(cluster, 1, List.of(2, 3));
            cluster.host(3).kill();
            cluster.run(8_000);
            damageLastClosedSegment(cluster, damaged);

            List<OffsetRange> hole =
                    damaged.logOn(cluster.host(1)).orElseThrow().health().damage();
            cluster.clients().replaceWriters(damaged);
            cluster.operator().giveUp(damaged.id, hole, report -> {});
            cluster.run(1_000);
            cluster.host(2).kill();
            cluster.host(3).start();
            cluster.run(25_000);

            assertThat(cluster.metadata().of(intact.id).leader()).isNotEqualTo(3);
            new Healing(cluster).run();
        }
    }

    /** The CRC leaves out the leader epoch. If the batch stayed, no follower would take it. */
    @Test
    void aBatchWithAFlippedLeaderEpochIsNotKeptAsIntact() {
        try (ScriptedPartition partition = new ScriptedPartition(1)) {
            partition.cluster.log().expectFindings();
            List<Integer> replicas = List.of(1, 2);
            partition.create(replicas);
            partition.fill(3);
            for (int node : replicas) {
                Path segment = partition.segments(node).getFirst();
                partition.files(node).in(segment.getParent()).forEach(partition.files(node)::writeBack);
                partition.files(node).flipBit(segment, Byte.SIZE * EPOCH_LOW_BYTE + 3);
                partition.cluster.host(node).losePower();
            }
            replicas.forEach(node -> partition.cluster.host(node).start());
            partition.cluster.run(5_000);
            partition.awaitDamage(1);

            partition.await(
                    "the log is intact",
                    () -> partition.giveUp(new OffsetRange(0, 1)).unreadable().isEmpty());

            assertThat(partition.offsets(partition.state().leader())).containsExactly(1L, 2L);
        }
    }

    @Test
    void onlyTheRecordsInTheRangeThatNoRunningReplicaHasAreLost() {
        try (ScriptedPartition partition = new ScriptedPartition(1)) {
            partition.fill(13);
            partition.cluster.host(3).kill();
            for (int node : List.of(1, 2)) {
                partition.flip(node, 1, 0);
                partition.flip(node, 1, 2);
                partition.flip(node, 3, 0);
            }
            partition.flip(1, 1, 1);
            partition.await(
                    "all damage is found",
                    () -> Stream.of(1, 2)
                            .allMatch(node ->
                                    partition.log(node).coldReads().damageAt(9).isPresent()));

            HoleReport named = partition.giveUp();
            assertThat(named.holes())
                    .containsExactly(new OffsetRange(3, 4), new OffsetRange(5, 6), new OffsetRange(9, 10));
            assertThat(named.absent()).containsExactly(3);
            partition.cluster.run(3_000);
            assertThat(partition.log(partition.state().leader()).coldReads().damageAt(3))
                    .isPresent();
            partition.await("both logs have only the last hole", () -> {
                partition.giveUp(new OffsetRange(0, 9));
                return Stream.of(1, 2)
                        .allMatch(
                                node -> partition.log(node).health().damage().equals(List.of(new OffsetRange(9, 10))));
            });
            partition.restart(1, () -> {});
            partition.start(3);
            partition.awaitSound();

            assertThat(partition.offsets(1)).containsExactly(0L, 1L, 2L, 4L, 6L, 7L, 8L, 9L, 10L, 11L, 12L);
        }
    }

    /** The damaged byte is the marker's offset, length, CRC, attributes, producer or outcome. */
    @ParameterizedTest
    @CsvSource({"true, 69", "false, 69", "true, 7", "false, 11", "true, 18", "false, 22", "true, 50"})
    void aTransactionKeepsItsOutcomeIfItsMarkerIsGivenUp(boolean commits, int damagedByte) {
        try (ScriptedPartition partition = new ScriptedPartition(1)) {
            appendTwoTransactions(partition, commits);
            partition.cluster.host(3).kill();
            List.of(1, 2).forEach(node -> damageFirstMarker(partition, node, damagedByte));
            List.of(1, 2).forEach(partition::awaitDamage);

            partition.await("both logs are sound", () -> {
                partition.giveUp(TRANSACTIONS);
                return Stream.of(1, 2)
                        .allMatch(node -> partition.log(node).repairs().due().isEmpty());
            });

            for (int node : List.of(1, 2)) {
                assertThat(partition.log(node).abortedTransactions(0, 4))
                        .extracting(AbortedTransaction::firstOffset)
                        .containsExactly(commits ? 2L : 0L);
            }
        }
    }

    /** Node 2 is damaged like the leader, and node 3 has yet to copy the marker. The repair waits for room. */
    @ParameterizedTest
    @CsvSource({"true, 0", "false, 0", "true, 10000", "false, 10000"})
    void followersGetTheMarkerThatTheLeaderCorrects(boolean commits, int withoutRoomMs) {
        try (ScriptedPartition partition = new ScriptedPartition(1)) {
            partition.cluster.host(3).kill();
            partition.await("node 3 is out", () -> !partition.state().isr().contains(3));
            appendTwoTransactions(partition, commits);
            List.of(1, 2).forEach(node -> damageFirstMarker(partition, node, 69));
            List.of(1, 2).forEach(partition::awaitDamage);
            partition.start(3);
            partition.cluster.run(5_000);
            SimulatedHost leader = partition.cluster.host(partition.state().leader());

            partition.blockRepairs(leader.id);
            partition.giveUp(TRANSACTIONS);
            partition.cluster.run(withoutRoomMs);
            leader.disk().heal();
            giveUpUntilSound(partition, TRANSACTIONS);

            partition.awaitSound();
            assertAborted(partition, ScriptedPartition.ALL, commits ? 2 : 0);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void followersGetACorrectedMarkerThatWasNotCommitted(boolean commits) {
        try (ScriptedPartition partition = new ScriptedPartition(1)) {
            partition.create(List.of(1, 3));
            // An unsure log proves nothing, so the damaged leader cannot hand over.
            partition.cluster.host(3).losePower();
            partition.await("node 3 is out", () -> !partition.state().isr().contains(3));
            appendTwoTransactions(partition, commits);
            damageFirstMarker(partition, 1, 69);
            partition.awaitDamage(1);
            partition.start(3);
            partition.cluster.run(5_000);
            assertThat(partition.log(1).highWatermark()).isLessThan(2);

            giveUpUntilSound(partition, TRANSACTIONS);
            partition.await("all is committed", () -> partition.log(3).highWatermark() >= 8);

            assertAborted(partition, List.of(1, 3), commits ? 2 : 0);
        }
    }

    /** Node 3 has the offsets 3 and 4, but learns only after the hole that they are committed. */
    @Test
    void theLeaderRepairsFromAFollowerThatWaitsAtTheHole() {
        try (ScriptedPartition partition = new ScriptedPartition(1)) {
            partition.create(List.of(1, 3));
            partition.configure("min.insync.replicas", "1");
            partition.fill(5);
            partition.cluster.host(3).kill();
            partition.fill(8);
            partition.await("all is committed", () -> partition.log(1).highWatermark() == 13);
            partition.lose(1, 1);
            partition.awaitDamage(1);
            partition.start(3);
            partition.cluster.run(3_000);
            assertThat(partition.log(3).highWatermark()).isLessThan(5);

            giveUpUntilSound(partition, new OffsetRange(5, 6));

            assertThat(partition.offsets(1)).contains(3L, 4L, 6L).doesNotContain(5L);
        }
    }

    /** The repair waits for offset 3 until node 3 is back. That node lacks only the first of the given-up offsets. */
    @Test
    void aReplicaThatReturnsBeforeTheRepairSavesItsRecords() {
        try (ScriptedPartition partition = new ScriptedPartition(1)) {
            OffsetRange range = new OffsetRange(4, 6);
            partition.create(List.of(1, 3));
            partition.configure("min.insync.replicas", "1");
            partition.fill(13);
            partition.await("all is committed", () -> partition.log(3).highWatermark() == 13);

            partition.restart(3, () -> {
                partition.flip(3, 1, 1);
                partition.lose(1, 1);
                partition.awaitDamage(1);
                assertThat(partition.giveUp(range).holes()).containsExactly(new OffsetRange(3, 6));
            });
            partition.cluster.run(3_000);
            giveUpUntilSound(partition, range);

            assertThat(partition.offsets(partition.state().leader()))
                    .contains(3L, 5L, 6L)
                    .doesNotContain(4L);
        }
    }

    /** The leader has written the new segment without offset 4, and waits for its fsync. */
    @Test
    void aReplicaThatReturnsBeforeTheSwapSavesItsRecords() {
        try (ScriptedPartition partition = new ScriptedPartition(1)) {
            partition.create(List.of(1, 3));
            partition.configure("min.insync.replicas", "1");
            partition.fill(13);
            partition.await("all is committed", () -> partition.log(3).highWatermark() == 13);
            Path rewritten = Path.of(partition.segments(1).get(1) + ".cleaned");
            DiskSpeed speed = partition.node(1).threads().speed;

            partition.restart(3, () -> {
                partition.flip(1, 1, 1);
                partition.awaitDamage(1);
                speed.set(SimulatedDisk.Operation.FORCE, rewritten, 8_000);
                assertThat(partition.giveUp(new OffsetRange(4, 5)).holes()).hasSize(1);
                partition.await("offset 4 is left out", () -> hasBatch(partition.files(1), rewritten, 5));
                speed.heal();
            });
            partition.await(
                    "node 1 is repaired", () -> partition.log(1).repairs().due().isEmpty());

            assertThat(partition.offsets(1)).contains(3L, 4L, 5L);
        }
    }

    /** Only the second leader can correct its copy of the marker. */
    @Test
    void aLeaderThatHasHandedOverGivesNothingUp() {
        try (ScriptedPartition partition = new ScriptedPartition(1)) {
            appendTwoTransactions(partition, true);
            partition.cluster.host(3).kill();
            List.of(1, 2).forEach(node -> damageFirstMarker(partition, node, 69));
            List.of(1, 2).forEach(partition::awaitDamage);
            partition.cluster.run(20_000);
            int first = partition.state().leader();
            damageFirstMarker(partition, first, 50);

            partition.blockRepairs(first);
            partition.giveUp(TRANSACTIONS);
            partition.cluster.operator().prefer(partition.id(), 3 - first);
            partition.await("the other leads", () -> partition.state().leader() == 3 - first);
            partition.cluster.host(first).disk().heal();
            partition.cluster.run(2_000);
            giveUpUntilSound(partition, TRANSACTIONS);
            partition.start(3);

            partition.awaitSound();
            assertAborted(partition, ScriptedPartition.ALL, 2);
        }
    }

    private static boolean hasBatch(StoredFiles files, Path segment, long baseOffset) {
        return files.in(segment.getParent()).contains(segment)
                && files.batches(segment).stream().anyMatch(batch -> batch.baseOffset() == baseOffset);
    }

    private static void giveUpUntilSound(ScriptedPartition partition, OffsetRange range) {
        partition.await(
                "the leader is sound",
                () -> partition.giveUp(range).unreadable().isEmpty());
    }

    private static void assertAborted(ScriptedPartition partition, List<Integer> nodes, long firstOffset) {
        assertThat(nodes)
                .allSatisfy(node -> assertThat(partition.log(node).abortedTransactions(0, 4))
                        .as("the aborted transactions of node %d, with %s", node, partition.offsets(node))
                        .extracting(AbortedTransaction::firstOffset)
                        .containsExactly(firstOffset));
    }

    /** The markers are at the offsets 1 and 3, and have opposite outcomes. */
    private static void appendTwoTransactions(ScriptedPartition partition, boolean firstCommits) {
        for (int epoch : List.of(0, 1)) {
            partition.append(partition
                    .batch("key")
                    .producer(PRODUCER_ID, (short) epoch, 0)
                    .transactional());
            partition.append(partition.marker(PRODUCER_ID, epoch + 1, firstCommits == (epoch == 0)));
        }
        partition.fill(4);
    }

    private static void damageFirstMarker(ScriptedPartition partition, int node, int damagedByte) {
        partition.cluster.log().expectFindings();
        Path segment = partition.segments(node).getFirst();
        long position = partition.files(node).batches(segment).getFirst().sizeInBytes();
        partition.files(node).flipBit(segment, Byte.SIZE * (position + damagedByte) + 2);
    }

    private static CommittedRecords moved(SimulatedCluster cluster, int partition, List<Integer> replicas) {
        CommittedRecords records = cluster.checks().all().get(partition);
        cluster.operator().reassign(records.id, replicas);
        cluster.runUntil(
                "the move ends",
                60_000,
                () -> cluster.metadata().of(records.id).replicas().toList().equals(replicas));
        return records;
    }

    private static void damageLastClosedSegment(SimulatedCluster cluster, CommittedRecords records) {
        SimulatedHost host = cluster.host(1);
        Path segment = records.files.segmentsOn(host).reversed().get(1);
        cluster.log().expectFindings();
        records.spoil(host);
        cluster.checks().harm(host, "a flipped bit", () -> host.files().flipBit(segment, 8L * RecordBatch.HEADER_SIZE));
        cluster.runUntil(
                "the damage is found",
                60_000,
                () -> records.logOn(host).orElseThrow().health().isDamaged());
    }
}
