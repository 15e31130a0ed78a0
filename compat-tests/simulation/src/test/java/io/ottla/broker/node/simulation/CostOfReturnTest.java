package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.controller.image.ConfigResource;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.testkit.Guarantee;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.TransactionMarker;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts the bytes that node 3 fetches when it returns to an old compacted log, which node 1 leads. */
@Tag("full")
@Guarantee("deleted-keys")
class CostOfReturnTest {
    private static final int BATCH_BYTES = 10_000;
    private static final long WEEK_MS = 604_800_000;
    private static final long PRODUCER = 1L << 41;

    private ScriptedPartition partition;
    private SimulatedCluster cluster;
    private LongAbsence absence;

    @AfterEach
    void close() {
        partition.close();
    }

    private void found(long holdMs) {
        partition = new ScriptedPartition(1, node -> "\nottla.tombstone.hold.ms=" + holdMs);
        cluster = partition.cluster;
        absence = new LongAbsence(partition, 3);
    }

    private BatchBuilder old(int key) {
        return new BatchBuilder().append(partition.nowMs(), Records.bytes("old " + key), new byte[BATCH_BYTES]);
    }

    private void leaveAfter(int batches) {
        for (int i = 0; i < batches; i++) {
            partition.append(old(i));
        }
        absence.prepare();
        partition.configure("min.cleanable.dirty.ratio", "0");
        cluster.host(3).kill();
    }

    private long bytesOfReturn(Runnable meanwhile) {
        long before = cluster.network().fetchedBytes(3);
        partition.start(3);
        meanwhile.run();
        absence.check();
        assertThat(partition.keys(3)).isEqualTo(partition.keys(1));
        return cluster.network().fetchedBytes(3) - before;
    }

    private long oneCopy() {
        return partition.log(1).sizeBytes() * 12 / 10;
    }

    @ParameterizedTest
    @ValueSource(ints = {6, 60})
    void withinTheHoldItFetchesWhatItMissedAfterRestartsAndElections(int batches) {
        found(WEEK_MS);
        leaveAfter(batches);
        absence.compactUntilHeld();
        // The quorum needs node 3 meanwhile.
        cluster.network().block(3, 1);
        cluster.network().block(3, 2);
        partition.start(3);
        for (int node : List.of(2, 1)) {
            partition.restart(node, () -> {});
            partition.await("it is in sync", () -> partition.state().isr().contains(node));
        }
        long dueMs = partition.nowMs() + 6_000;
        absence.compactUntil("both have compacted again", host -> partition.nowMs() > dueMs);
        assertThat(partition.state().leader()).isEqualTo(2);
        assertThat(partition.offsets(2)).as("the deleted value is gone").doesNotContain((long) batches);

        assertThat(bytesOfReturn(cluster.network()::mend)).isLessThan(BATCH_BYTES);

        absence.compactUntil("the tombstone and the marker go", host -> !absence.hasTraces(host));
    }

    @ParameterizedTest
    @ValueSource(ints = {15, 150})
    void beyondTheHoldTheLogCrossesTheNetworkOnce(int batches) {
        found(0);
        leaveAfter(batches);
        absence.compactWithoutIt();

        assertThat(bytesOfReturn(() -> {})).isBetween((long) batches * BATCH_BYTES, oneCopy());
    }

    @Test
    void aLeaderOnKafkaSendsTheLogOnceThoughTheLastRecordLooksRecent() {
        partition = new ScriptedPartition(1, ClusterPlan.Trait.KAFKA_PEER, node -> "\nottla.tombstone.hold.ms=0");
        cluster = partition.cluster;
        absence = new LongAbsence(partition, 3);
        IntStream.range(0, 15).forEach(key -> partition.append(old(key)));
        absence.prepare();
        partition.configure("min.cleanable.dirty.ratio", "0");
        partition.configure("delete.retention.ms", "20000");
        long returnMs = partition.nowMs() + 70_000;
        partition.append(new BatchBuilder().append(returnMs, Records.bytes("ahead"), new byte[1]));
        cluster.host(3).kill();
        absence.compactWithoutIt();
        assertThat(partition.nowMs()).isLessThan(returnMs);
        cluster.run(returnMs - partition.nowMs());

        assertThat(bytesOfReturn(() -> {})).isBetween(15L * BATCH_BYTES, oneCopy());
    }

    @Test
    void theLeaderKnowsWhatItHasRemovedAfterAMoveAndAKill() {
        found(0);
        leaveAfter(3);
        absence.compactWithoutIt();
        long removedOffset = partition.log(1).compactor().marks().get().removedOffset();
        Path target = partition.move(1);
        partition.await("the log has moved", () -> partition.log(1).folder().startsWith(target));
        cluster.host(1).kill();
        partition.start(1);
        bytesOfReturn(() -> {});

        for (int node : ScriptedPartition.ALL) {
            assertThat(partition.log(node).compactor().marks().get().removedOffset())
                    .isPositive()
                    .isEqualTo(removedOffset);
        }
    }

    private void leaveLittleRoom() {
        found(0);
        leaveAfter(100);
        absence.compactWithoutIt();
        cluster.host(3).disk().leaveRoomFor(SimulatedHost.VOLUME_BYTES / 10);
    }

    @Test
    void aDiskWithoutRoomForASecondCopyNeverFills() {
        leaveLittleRoom();
        List<String> warnings = cluster.log().collectWarnings();

        assertThat(bytesOfReturn(() -> {})).isLessThan(oneCopy());
        assertThat(warnings).noneMatch(line -> line.contains("enlarge the disk"));
    }

    @Test
    void replacedSegmentsDoNotPileUpOnATightDisk() {
        found(0);
        leaveAfter(10);
        absence.compactWithoutIt();
        partition.configure("file.delete.delay.ms", "600000");
        cluster.host(2).disk().leaveRoomFor(SimulatedHost.VOLUME_BYTES / 10);
        List<String> warnings = cluster.log().collectWarnings();

        for (int i = 0; i < 70; i++) {
            partition.append(old(0));
            cluster.run(500);
        }

        assertThat(warnings).noneMatch(line -> line.contains("enlarge the disk"));
    }

    @Test
    void severalLogsAreRebuiltOnATightDisk() {
        found(0);
        cluster.operator().deleteTopic(KeyedWriter.TOPIC);
        cluster.operator().createTopic(KeyedWriter.TOPIC, 4);
        cluster.run(1_000);
        List<ScriptedPartition> all =
                IntStream.range(0, 4).mapToObj(partition::sibling).toList();
        List<LongAbsence> absences =
                all.stream().map(one -> new LongAbsence(one, 3)).toList();
        absences.forEach(LongAbsence::prepare);
        all.forEach(one -> IntStream.range(0, 30).forEach(key -> one.append(old(key))));
        partition.configure("min.cleanable.dirty.ratio", "0");
        cluster.host(3).kill();
        absences.forEach(LongAbsence::compactWithoutIt);
        cluster.host(3).disk().leaveRoomFor(SimulatedHost.VOLUME_BYTES / 10);
        List<String> warnings = cluster.log().collectWarnings();

        all.forEach(one -> one.start(3));
        absences.forEach(LongAbsence::check);

        assertThat(warnings).noneMatch(line -> line.contains("enlarge the disk"));
    }

    @Test
    void aTightDiskWaitsForNoSecondSoundReplica() {
        leaveLittleRoom();
        cluster.host(2).kill();
        partition.start(3);
        cluster.runUntil("it is in sync", 60_000, () -> partition.state().isr().contains(3));
        assertThat(partition.keys(3)).isEqualTo(partition.keys(1));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anEmptyDiskIsRebuiltOnceThroughAKillAndAnElection(boolean hasTransactions) {
        found(0);
        for (int i = 0; i < 60; i++) {
            partition.append(partition.batch("filler"));
            partition.append(
                    hasTransactions ? old(i).producer(PRODUCER, (short) 0, i).transactional() : old(i));
        }
        TransactionMarker commit = new TransactionMarker(true, 0);
        partition.append(new BatchBuilder()
                .producer(PRODUCER, (short) 0, -1)
                .transactional()
                .control()
                .append(partition.nowMs(), commit.key(), commit.value()));
        leaveAfter(0);
        absence.compactWithoutIt();
        new DiskFaults(cluster).empty(cluster.host(3));
        throttleCopies();

        long bytes = bytesOfReturn(() -> {
            awaitUnfinishedCopyOf(20);
            cluster.host(3).kill();
            partition.start(3);
            awaitUnfinishedCopyOf(40);
            partition.restart(1, () -> {});
        });

        assertThat(bytes).isLessThan(oneCopy());
    }

    @Test
    void aStaleLogCrossesTheNetworkOnceThroughAKillAndAnElection() {
        found(0);
        leaveAfter(100);
        absence.compactWithoutIt();
        throttleCopies();
        long bytes = bytesOfReturn(() -> {
            awaitRebuildOf(30);
            cluster.host(3).kill();
            partition.start(3);
            awaitRebuildOf(60);
            partition.restart(1, () -> {});
        });
        assertThat(bytes).isLessThan(oneCopy());
    }

    private void awaitRebuildOf(int batches) {
        partition.await("the rebuild is under way", () -> partition.rebuiltOffset(3) >= batches);
    }

    @Test
    void theRecordsRemainForSalvageIfTheOtherReplicasHaveLostThemMeanwhile() {
        found(0);
        interruptRebuild();
        partition.configure("unclean.leader.election.enable", "true");
        cluster.log().expectFindings();
        for (int node : List.of(1, 2)) {
            Path folder = partition.log(node).folder();
            cluster.host(node).kill();
            partition.files(node).delete(folder);
        }
        List.of(1, 2).forEach(node -> cluster.host(node).start());
        cluster.run(30_000);
        IntStream.range(0, 20).forEach(key -> partition.append(old(key)));

        partition.start(3);
        partition.awaitSound();

        assertThat(partition.log(3).cuts().files()).anyMatch(file -> file.firstOffset() == 99);
    }

    @Test
    void theRecordsRemainForSalvageIfTheLeaderHasOthersOfAnOlderEpoch() throws IOException {
        found(0);
        for (int node : List.of(2, 1)) {
            cluster.operator().prefer(partition.id(), node);
            partition.await("the lead has moved", () -> partition.state().leader() == node);
        }
        interruptRebuild();
        partition.configure("unclean.leader.election.enable", "true");
        cluster.log().expectFindings();
        for (int node : List.of(1, 2)) {
            replaceLogByLongFork(node);
        }
        List.of(1, 2).forEach(node -> cluster.host(node).start());
        cluster.run(30_000);
        IntStream.range(0, 20).forEach(key -> partition.append(old(key)));

        partition.start(3);
        partition.awaitSound();

        assertThat(partition.keys(3)).contains("fork 0");
        assertThat(partition.log(3).cuts().files()).anyMatch(file -> file.firstOffset() == 99);
    }

    private void replaceLogByLongFork(int node) throws IOException {
        Path folder = partition.log(node).folder();
        cluster.host(node).kill();
        Disk disk = cluster.host(node).disk();
        for (String name : disk.list(folder)) {
            if (!name.equals("partition.metadata")) {
                disk.delete(folder.resolve(name));
            }
        }
        BatchBuilder fork = new BatchBuilder().leaderEpoch(0);
        IntStream.range(0, 500)
                .forEach(key -> fork.append(partition.nowMs(), Records.bytes("fork " + key), new byte[1]));
        try (DiskFile segment = disk.open(folder.resolve("00000000000000000000.log"), Disk.Mode.CREATE)) {
            segment.write(0, fork.build());
        }
    }

    private void interruptRebuild() {
        leaveAfter(100);
        absence.compactWithoutIt();
        throttleCopies();
        partition.start(3);
        awaitRebuildOf(2);
        cluster.host(3).kill();
        // Cut files of a compacted log expire with its tombstones.
        partition.configure("delete.retention.ms", "600000");
    }

    private void throttleCopies() {
        partition.configure("follower.replication.throttled.replicas", "*");
        cluster.operator()
                .configure(
                        new ConfigResource(ConfigResource.Type.BROKER, ""),
                        "follower.replication.throttled.rate",
                        "20000");
        cluster.run(200);
    }

    private void awaitUnfinishedCopyOf(int batches) {
        partition.await("the copy is under way", () -> partition.log(3).sizeBytes() > (long) batches * BATCH_BYTES);
        assertThat(partition.state().isr().toList()).doesNotContain(3);
    }
}
