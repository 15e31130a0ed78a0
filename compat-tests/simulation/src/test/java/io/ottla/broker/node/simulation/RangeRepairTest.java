package io.ottla.broker.node.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.storage.job.JobKind;
import io.ottla.storage.log.OffsetRange;
import io.ottla.testkit.Guarantee;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.RecordBatch;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Damaged replicas fetch only the damaged records, and stay in sync. Node 1 leads. */
@Tag("full")
@Guarantee("replica-repair")
class RangeRepairTest {
    private static final long PRODUCER_ID = 1L << 41;

    private final ScriptedPartition partition = new ScriptedPartition(1);
    private final SimulatedCluster cluster = partition.cluster;

    @AfterEach
    void close() {
        partition.close();
    }

    private void awaitRepairInSync(List<Integer> nodes) {
        int epoch = partition.state().partitionEpoch();
        nodes.forEach(partition::awaitDamage);
        partition.await(
                "the damage is gone",
                () -> nodes.stream()
                        .noneMatch(node -> partition.log(node).health().isDamaged()));
        assertThat(partition.state().partitionEpoch()).isEqualTo(epoch);
    }

    @ParameterizedTest
    @CsvSource({"delete, 1, 0", "delete, 2, 0", "compact, 1, 0", "compact, 2, 0", "delete, 2, 49"})
    void oneFlippedBitCostsOneFetchWhileASecondNodeIsDown(String policy, int node, int segment) {
        partition.configure("cleanup.policy", policy);
        partition.fill(149);
        List<Long> offsets = partition.offsets(node);
        cluster.host(3).kill();
        partition.await(
                "it counts as absent", () -> !partition.state().absentLogs().isEmpty());

        partition.flip(node, segment);
        partition.awaitDamage(node);
        long before = cluster.network().fetchedBytes(node);
        awaitRepairInSync(List.of(node));

        assertThat(partition.offsets(node)).isEqualTo(offsets);
        assertThat(cluster.network().fetchedBytes(node) - before).isBetween(400L, 2_500L);
    }

    @Test
    void threeReplicasMendEachOtherThoughEachBatchIsLeftOnlyOnce() {
        partition.fill(10);
        List<Long> offsets = partition.offsets(1);
        for (int node : ScriptedPartition.ALL) {
            partition.flip(node, 1, node % 3);
            partition.flip(node, 1, (node + 1) % 3);
        }

        partition.await(
                "all have all records",
                () -> ScriptedPartition.ALL.stream()
                        .allMatch(node -> partition.offsets(node).equals(offsets)));
        partition.awaitSound();
    }

    private void pauseCompaction(int node) {
        partition.restart(node, () -> cluster.host(node).addToSettings("log.cleaner.enable=false"));
        partition.awaitSound();
    }

    /** Puts a key at offset 1, in the first segment, and its tombstone at offset 7, in the third. */
    private void deleteKey() {
        partition.fill(1);
        partition.append(partition.batch("deleted"));
        partition.fill(5);
        partition.append(partition.tombstone("deleted"));
        partition.fill(6);
    }

    private void compactUntilGone(long offset, List<Integer> nodes) {
        partition.await("offset " + offset + " is gone", () -> {
            partition.fill(3);
            cluster.run(1_000);
            return nodes.stream().noneMatch(node -> partition.offsets(node).contains(offset));
        });
    }

    @Test
    void aKeyStaysDeletedIfTheSourcesHaveRemovedItsDamagedTombstone() {
        pauseCompaction(3);
        KeyedWriter.COMPACTED.forEach(partition::configure);
        deleteKey();
        compactUntilGone(7, List.of(1, 2));
        assertThat(partition.offsets(3)).contains(1L, 7L);

        partition.restart(3, () -> partition.lose(3, 2));
        partition.awaitSound();

        assertThat(partition.keys(3)).doesNotContain("deleted").isEqualTo(partition.keys(1));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aKeyStaysDeletedIfTheSourcesStillHaveItsValue(boolean isTombstoneGone) {
        compactOnlyOnNode3(isTombstoneGone ? 200 : 20_000);
        deleteKey();
        compactUntilGone(isTombstoneGone ? 7 : 1, List.of(3));
        assertThat(partition.offsets(1)).contains(1L);

        partition.restart(3, () -> partition.lose(3, 0));
        partition.awaitSound();
        compactUntilGone(7, List.of(3));

        assertThat(partition.keys(3)).doesNotContain("deleted").isEqualTo(partition.keys(1));
    }

    @Test
    void readersWaitForATombstoneWhoseValueARebuildHasBroughtBack() {
        compactOnlyOnNode3(200);
        partition.configure("min.insync.replicas", "3");
        deleteKey();
        compactUntilGone(7, List.of(3));
        partition.restart(3, () -> partition.lose(3, 0));
        partition.blockLaterRepairs(3);
        partition.await("the value is back", () -> partition.keys(3).contains("deleted"));

        assertThat(partition.read(3, 0).errorCode()).isZero();
        assertThat(partition.read(3, partition.rebuiltOffset(3)).errorCode())
                .isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR.code());
        long rebuiltOffset = partition.rebuiltOffset(3);
        Path ledger = partition.log(3).folder().resolveSibling("ottla-ledger");
        partition.restart(
                3,
                () -> assertThat(new String(partition.files(3).copyOf(ledger), UTF_8))
                        .as("release 1.2.0 takes the rest for damage")
                        .contains(" " + rebuiltOffset + " " + Long.MAX_VALUE));
        assertThat(partition.log(3).health().damage()).isEmpty();

        cluster.host(3).disk().heal();
        partition.awaitSound();
        assertThat(partition.keys(3)).doesNotContain("deleted");
        assertThat(partition.log(3).truncations()).isZero();
    }

    /** The sources of a topic that is no longer compacted tell no offsets, so each failed attempt starts the rebuild over. */
    @Test
    void aKeyStaysDeletedIfAReplicaLeadsWhoseRebuildHasStartedOver() {
        compactOnlyOnNode3(200);
        deleteKey();
        compactUntilGone(7, List.of(3));
        partition.restart(3, () -> partition.lose(3, 0));
        partition.blockLaterRepairs(3);
        partition.await("the value is back", () -> partition.keys(3).contains("deleted"));
        partition.configure("cleanup.policy", "delete");
        partition.blockRepairs(3);
        partition.await("the rebuild starts over", () -> partition.rebuiltOffset(3) == 0);

        cluster.operator().prefer(partition.id(), 3);
        cluster.run(2_000);
        cluster.host(3).disk().heal();

        partition.awaitSound();
        assertThat(partition.keys(3)).doesNotContain("deleted");
    }

    @Test
    void twoHalfRebuiltReplicasGoOnOnceTheRestIsGivenUp() {
        List<Integer> both = List.of(2, 3);
        pauseCompaction(1);
        KeyedWriter.COMPACTED.forEach(partition::configure);
        deleteKey();
        compactUntilGone(7, both);
        cluster.operator().prefer(partition.id(), 1);
        for (int node : both) {
            partition.lose(node, 0);
            partition.blockLaterRepairs(node);
        }
        partition.await("both have begun", () -> both.stream().allMatch(node -> partition.rebuiltOffset(node) > 0));
        cluster.host(1).kill();
        both.forEach(node -> cluster.host(node).disk().heal());

        assertThat(partition.giveUp().holes()).containsExactly(new OffsetRange(3, 8));
        partition.await("both are sound", () -> {
            partition.giveUp(new OffsetRange(3, 8));
            return both.stream().allMatch(node -> partition.rebuiltOffset(node) < 0);
        });

        both.forEach(node -> assertThat(partition.offsets(node)).contains(0L, 2L, 3L, 4L, 5L, 6L, 8L));
    }

    private void assertThatTheRebuildHidesTheAbortedRecord(long offset) {
        partition.await("the first segment is rebuilt", () -> partition.rebuiltOffset(3) > 0);
        assertThat(partition.offsets(3)).contains(offset);
        assertThat(Records.batches(partition.read(3, 0).records())).noneMatch(RecordBatch::isTransactional);
        assertThat(partition.log(3).tier().upload(3)).isEmpty();

        cluster.host(3).disk().heal();
        partition.awaitSound();
        assertThat(partition.read(3, 0).abortedTransactions())
                .hasSize(partition.offsets(3).contains(offset) ? 1 : 0);
    }

    @Test
    void anAbortedRecordThatARebuildBringsBackStaysHidden() {
        compactOnlyOnNode3(200);
        partition.fill(1);
        partition.append(
                partition.batch("aborted").producer(PRODUCER_ID, (short) 0, 0).transactional());
        partition.fill(5);
        partition.append(partition.abort(PRODUCER_ID));
        compactUntilGone(7, List.of(3));

        partition.restart(3, () -> partition.lose(3, 0));
        partition.blockLaterRepairs(3);

        assertThatTheRebuildHidesTheAbortedRecord(1);
    }

    @Test
    void anAbortedRecordThatAStartCouldNotReadStaysHidden() {
        partition.append(
                partition.batch("aborted").producer(PRODUCER_ID, (short) 0, 0).transactional());
        partition.fill(1);
        cluster.host(3).kill();
        partition.flip(3, 0);
        cluster.network().block(3, 1);
        partition.start(3);
        partition.blockRepairs(3);
        cluster.network().mend();
        partition.fill(2);
        partition.append(partition.abort(PRODUCER_ID));
        partition.fill(6);
        partition.await("the marker is flushed", () -> partition.log(3).recoveryPoint() > 6);

        cluster.host(3).disk().heal();
        partition.blockLaterRepairs(3);

        assertThatTheRebuildHidesTheAbortedRecord(0);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aFlippedBitBesideAGapIsMendedFromLogsThatWereNeverCompacted(int batch) {
        compactOnlyOnNode3(200);
        deleteKey();
        compactUntilGone(7, List.of(3));

        partition.flip(3, 0, batch);

        awaitRepairInSync(List.of(3));
        assertThat(partition.offsets(3)).startsWith(0L, 2L);
    }

    private void compactOnlyOnNode3(int deleteRetentionMs) {
        pauseCompaction(1);
        pauseCompaction(2);
        KeyedWriter.COMPACTED.forEach(partition::configure);
        partition.configure("delete.retention.ms", String.valueOf(deleteRetentionMs));
    }

    @Test
    void anAbortedRecordStaysAbortedThroughTwoRepairsAndARestart() {
        compactOnlyOnNode3(600_000);
        partition.fill(4);
        partition.append(
                partition.batch("aborted").producer(PRODUCER_ID, (short) 0, 0).transactional());
        partition.fill(2);
        partition.append(partition.abort(PRODUCER_ID));
        partition.await("compaction has forgotten the transaction", () -> {
            partition.fill(3);
            cluster.run(1_000);
            return partition.log(3).abortedTransactions(0, 8).isEmpty();
        });
        pauseCompaction(3);

        for (int segment : List.of(0, 1)) {
            partition.restart(3, () -> partition.lose(3, segment));
            partition.awaitSound();
        }

        assertThat(partition.log(3).abortedTransactions(4, 5))
                .hasSize(partition.offsets(3).contains(4L) ? 1 : 0);
    }

    /** Moves the log of node 3, at about one segment a second. */
    private Path moveSlowly() {
        partition.node(3).service().orElseThrow().jobs().throttle(JobKind.MOVE, 1_500);
        return partition.move(3);
    }

    private void awaitMove(Path target) {
        partition.await("the log has moved", () -> partition.log(3).folder().startsWith(target));
    }

    @Test
    void aKeyStaysDeletedIfARepairBringsItsValueBackDuringAMove() {
        compactOnlyOnNode3(20_000);
        partition.fill(9);
        deleteKey();
        compactUntilGone(10, List.of(3));
        Path segment = partition.segments(3).get(3);
        Path target = moveSlowly();
        cluster.run(500);

        cluster.log().expectFindings();
        partition.files(3).write(segment, new byte[partition.files(3).copyOf(segment).length]);
        awaitMove(target);
        compactUntilGone(16, List.of(3));

        assertThat(partition.keys(3)).doesNotContain("deleted");
    }

    @Test
    void aMoveLeavesOutNoSegmentWhoseLossIsStillInDoubt() {
        partition.fill(30);
        Path folder = partition.log(3).folder();
        cluster.log().expectFindings();
        partition.restart(
                3,
                () -> partition.files(3).in(folder).stream()
                        .filter(file -> file.getFileName().toString().matches("0+3\\..*|segment-list"))
                        .forEach(partition.files(3)::delete));
        assertThat(partition.log(3).health().doubtedGaps()).isNotEmpty();

        cluster.network().block(3, 1);
        Path target = moveSlowly();
        cluster.run(3_000);
        cluster.network().mend();
        awaitMove(target);
        partition.awaitSound();

        assertThat(partition.offsets(3)).isEqualTo(partition.offsets(1));
    }

    @Test
    void aKilledFollowerWaitsForTheHighWatermarkOfASlowLeader() {
        partition.configure("cleanup.policy", "compact");
        partition.fill(8);
        cluster.host(3).kill();
        partition.flip(3, 2);
        cluster.network().block(3, 1);
        partition.start(3);
        cluster.run(4_000);
        assertThat(partition.log(3).health().damage().getFirst().toOffset())
                .isGreaterThan(partition.log(3).highWatermark());

        cluster.network().mend();
        partition.awaitSound();

        assertThat(partition.log(3).truncations()).isZero();
        assertThat(partition.offsets(3)).isEqualTo(partition.offsets(1));
    }

    @Test
    void aWipedSegmentOfALogWithRemovedTombstonesIsFetchedAlone() {
        KeyedWriter.COMPACTED.forEach(partition::configure);
        deleteKey();
        compactUntilGone(7, ScriptedPartition.ALL);

        cluster.log().expectFindings();
        Path first = partition.segments(3).getFirst();
        partition.files(3).write(first, new byte[partition.files(3).copyOf(first).length]);
        awaitRepairInSync(List.of(3));

        assertThat(partition.keys(3)).isEqualTo(partition.keys(1));
    }
}
