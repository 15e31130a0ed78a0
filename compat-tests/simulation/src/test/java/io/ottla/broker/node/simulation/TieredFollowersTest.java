package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.controller.image.ConfigResource;
import io.ottla.storage.epoch.EpochEntry;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.segment.AbortedTransaction;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.TransactionMarker;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The replicas of a tiered partition catch up, move and heal without losing its start, epochs or producers. */
@Tag("full")
class TieredFollowersTest {
    private static final long PRODUCER = 7;
    private static final short EPOCH = 0;
    private static final String SETTINGS = "rsm.config.storage.root=/bucket\nremote.log.manager.task.interval.ms=500\n";

    private ScriptedPartition partition;

    private void begin(List<Integer> replicas, IntFunction<String> more) {
        partition = new ScriptedPartition(1, node -> SETTINGS + more.apply(node));
        partition.create(replicas);
        partition.configure("remote.storage.enable", "true");
    }

    private void begin(Integer... replicas) {
        begin(List.of(replicas), node -> "");
    }

    @AfterEach
    void end() {
        partition.close();
    }

    /** Writes four segments in two epochs. A transaction begins in the first segment, and is aborted in the last. */
    private void write() {
        partition.fill(1);
        partition.append(partition.batch("aborted").producer(PRODUCER, EPOCH, 0).transactional());
        partition.fill(2);
        restart(1, () -> {});
        lead(1);
        partition.fill(6);
        TransactionMarker abort = new TransactionMarker(false, 0);
        partition.append(new BatchBuilder()
                .producer(PRODUCER, EPOCH, -1)
                .transactional()
                .control()
                .append(partition.nowMs(), abort.key(), abort.value()));
        partition.await("all is uploaded", () -> partition.log(1).tier().tieredOffset() == 9);
    }

    private void writeAndFree(int... nodes) {
        write();
        partition.configure("local.retention.bytes", "1");
        partition.await("the disks are freed", () -> IntStream.of(nodes).allMatch(node -> localStart(node) == 9));
    }

    private long localStart(int node) {
        return partition.log(node).tier().localStartOffset();
    }

    private void restart(int node, Runnable meanwhile) {
        partition.restart(node, meanwhile);
        awaitInSync(node);
    }

    private void awaitInSync(int node) {
        partition.await(node + " is in sync", () -> partition.state().isr().contains(node));
    }

    private void lead(int node) {
        partition.cluster.operator().prefer(partition.id(), node);
        partition.await(
                node + " leads",
                () -> partition
                        .node(node)
                        .partition(partition.id())
                        .leadership()
                        .leads());
    }

    private void addReplicas(Integer... all) {
        partition.cluster.operator().reassign(partition.id(), List.of(all));
        List.of(all).forEach(this::awaitInSync);
    }

    private void stop(int node) {
        partition.node(node).stop();
        partition.await(
                node + " has stopped", () -> partition.cluster.running(node).isEmpty());
    }

    private void takeBucketDown() {
        partition.cluster.log().expectFindings();
        partition.cluster.bucketDisk.inject((operation, path) -> Optional.of(new IOException("the bucket is down")));
    }

    private void assertHasPast(int node) {
        PartitionLog log = partition.log(node);
        assertThat(log.logStartOffset()).isZero();
        assertThat(localStart(node)).isEqualTo(9);
        assertThat(log.epochs().entries()).extracting(EpochEntry::startOffset).startsWith(0L, 4L);
        assertThat(log.abortedTransactions(0, 11)).containsExactly(new AbortedTransaction(PRODUCER, 1, 10, 11));
    }

    @Test
    void aNewReplicaSkipsWhatItsLeaderHasOnlyInTheBucket() {
        begin(1, 2);
        writeAndFree(1, 2);
        addReplicas(1, 2, 3);
        assertHasPast(3);
    }

    @Test
    void aNewReplicaSkipsAllUploadsOnlyOnRequest() {
        begin(List.of(1), node -> "follower.fetch.last.tiered.offset.enable=" + (node == 3));
        write();
        addReplicas(1, 2, 3);
        assertThat(localStart(2)).isZero();
        assertHasPast(3);
    }

    @Test
    void aDynamicRequestToSkipAllUploadsHoldsToo() {
        begin(1);
        partition
                .cluster
                .operator()
                .configure(
                        new ConfigResource(ConfigResource.Type.BROKER, ""),
                        "follower.fetch.last.tiered.offset.enable",
                        "true");
        write();
        addReplicas(1, 3);
        assertHasPast(3);
    }

    @Test
    void aNewReplicaNoticesThatTheStartHasMovedDuringItsSearch() {
        begin(1, 2);
        writeAndFree(1, 2);
        partition.cluster.bucketDisk.inject((operation, path) -> {
            if (path.toString().endsWith(".indexes")) {
                partition.log(1).advanceLogStartOffset(5);
            }
            return Optional.empty();
        });
        Set<Long> starts = new HashSet<>();
        partition.cluster.checks().alsoSee(node -> {
            if (node.id == 3 && node.partition(partition.id()) != null && localStart(3) == 9) {
                starts.add(partition.log(3).logStartOffset());
            }
        });

        addReplicas(1, 2, 3);

        assertThat(starts).containsExactly(5L);
    }

    @Test
    void aLeaderWithoutItsLogWritesNothingInItsFormerEpoch() {
        begin(1);
        writeAndFree(1);
        Path folder = partition.log(1).folder();
        int formerEpoch = partition.state().leaderEpoch();
        partition.cluster.hosts().forEach(SimulatedHost::kill);
        partition.files(1).delete(folder);

        partition.cluster.hosts().forEach(SimulatedHost::start);
        partition.fill(1);

        assertThat(partition.log(1).epochs().at(9).orElseThrow()).isGreaterThan(formerEpoch);
    }

    @Test
    void aFollowerWithAnotherPrefixKeepsItsSegments() {
        begin(List.of(1, 2, 3), node -> node == 3 ? "rsm.config.key.prefix=other/" : "");
        writeAndFree(1, 2);
        partition.cluster.run(3_000);
        assertThat(localStart(3)).isZero();
    }

    @Test
    void aLeaderWithoutItsLogWaitsForTheBucketAndContinuesAfterIt() {
        begin(1);
        writeAndFree(1);
        Path folder = partition.log(1).folder();
        takeBucketDown();
        restart(1, () -> partition.files(1).delete(folder));
        partition.cluster.run(2_000);
        assertThat(partition.read(1, 5).errorCode()).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER.code());

        partition.cluster.bucketDisk.heal();
        partition.fill(1);
        assertThat(partition.offsets(1)).as("a marker and the new record").containsExactly(9L, 10L);
        assertThat(partition.log(1).logStartOffset()).isZero();
    }

    @Test
    void aLeaderWithoutItsLogAbortsTheTransactionsWhoseEndsAreLost() {
        begin(1);
        writeAndFree(1);
        Path folder = partition.log(1).folder();
        restart(1, () -> partition.files(1).delete(folder));
        partition.fill(1);

        assertThat(partition.log(1).abortedTransactions(0, 9))
                .containsExactly(new AbortedTransaction(PRODUCER, 1, 9, 10));
        partition.fill(3);
        partition.await("uploads go on", () -> localStart(1) > 9);
    }

    @Test
    void consumersPassASegmentThatASoleReplicaHasLostBeforeItsUpload() {
        begin(1);
        takeBucketDown();
        partition.fill(10);
        partition.cluster.host(1).kill();
        partition.files(1).write(partition.segments(1).get(1), new byte[0]);
        partition.cluster.bucketDisk.heal();
        partition.start(1);
        partition.configure("local.retention.bytes", "1");
        partition.await("the disk is freed", () -> localStart(1) == 9);
        restart(1, () -> {});

        assertThat(Records.batches(partition.read(1, 3).records()))
                .extracting(RecordBatch::baseOffset)
                .startsWith(6L);
    }

    @Test
    void aNewPartitionChangesItsLeaderWithoutTheBucket() {
        begin(1, 2, 3);
        partition.cluster.run(2_000);
        takeBucketDown();
        lead(2);
        partition.fill(1);
        assertThat(partition.offsets(2)).containsExactly(0L);
    }

    @Test
    void aMovedLogHasItsPastAfterAKill() {
        begin(1, 2, 3);
        writeAndFree(3);
        Path target = partition.move(3);
        partition.await("the log has moved", () -> partition.log(3).folder().startsWith(target));
        partition.cluster.host(3).kill();
        partition.start(3);
        assertHasPast(3);
    }

    @Test
    void lostEpochsComeBackFromTheBucket() {
        begin(1);
        writeAndFree(1);
        Path epochs = partition.log(1).folder().resolve("leader-epoch-checkpoint");
        restart(1, () -> partition.files(1).delete(epochs));
        partition.await(
                "the epochs are back", () -> partition.log(1).epochs().at(0).isPresent());
        assertHasPast(1);
    }

    @Test
    void aReplicaWithoutItsFirstSnapshotIsRepaired() {
        begin(1, 2, 3);
        writeAndFree(1, 2, 3);
        Path snapshot = partition.log(3).folder().resolve("00000000000000000009.snapshot");
        partition.cluster.log().expectFindings();
        partition.cluster.host(3).kill();
        partition.files(3).delete(snapshot);
        partition.start(3);
        partition.awaitSound();
        assertHasPast(3);
    }

    @Test
    void aReturningLeaderLeavesItsUploadedBranchAfterAnUncleanElection() {
        begin(1, 2);
        partition.configure("min.insync.replicas", "1");
        partition.configure("local.retention.bytes", "1");
        partition.configure("unclean.leader.election.enable", "true");
        partition.fill(4);
        stop(2);
        partition.fill(9);
        partition.await("the old branch is in the bucket", () -> localStart(1) == 12);
        stop(1);
        partition.cluster.log().expectFindings();
        partition.start(2);
        // Both branches get a segment that ends at offset 9. The old one begins earlier, and so is tried first.
        for (int batches : List.of(3, 2)) {
            partition.fill(batches);
            partition.onLeader(log -> log.roll(partition.nowMs()));
        }
        partition.fill(1);
        partition.await("the new branch is in the bucket", () -> localStart(2) == 9);

        partition.start(1);
        awaitInSync(1);
        assertThat(partition.log(1).tier().past())
                .isEqualTo(partition.log(2).tier().past());
        assertThat(partition.offsets(1)).containsExactly(9L);
    }
}
