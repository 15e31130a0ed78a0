package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Guarantee;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A reassignment or a repair deletes a copy only when the one that replaces it is sound and on disk. */
@Tag("full")
@Guarantee("safe-reassignment")
class LastCopyTest {
    private static final int BATCHES = 11;

    /** Without the scrub, damage stays unnoticed until the log is read. */
    private final ScriptedPartition partition =
            new ScriptedPartition(Long.getLong("ottla.seed", 1), node -> "\nottla.scrub.interval.ms=604800000");

    private final SimulatedCluster cluster = partition.cluster;

    @AfterEach
    void close() {
        partition.close();
    }

    private void fillOn(Integer... replicas) {
        partition.create(List.of(replicas));
        partition.fill(BATCHES);
        cluster.run(1_000);
    }

    private void reassign(Integer... replicas) {
        cluster.operator().reassign(partition.id(), List.of(replicas));
    }

    private void awaitReplicas(Integer... replicas) {
        partition.await(
                "the move has ended",
                () -> !partition.state().isReassigning()
                        && partition.state().replicas().sorted().toList().equals(List.of(replicas)));
    }

    private void moveTo(Integer... replicas) {
        reassign(replicas);
        awaitReplicas(replicas);
    }

    private void assertWhole(int... nodes) {
        for (int node : nodes) {
            assertThat(partition.offsets(node))
                    .as("node " + node)
                    .isEqualTo(LongStream.range(0, BATCHES).boxed().toList());
        }
    }

    private void loseWithoutTrace(int node) {
        loseWithIndexes(node);
        partition.files(node).delete(partition.segments(node).getFirst().resolveSibling("segment-list"));
    }

    private void loseWithIndexes(int node) {
        cluster.log().expectFindings();
        Path segment = partition.segments(node).get(1);
        String name = segment.getFileName().toString().replace(".log", "");
        partition.files(node).in(segment.getParent()).stream()
                .filter(file -> file.toString().contains(name))
                .forEach(partition.files(node)::delete);
    }

    private void stop(int node) {
        partition.node(node).stop();
        partition.await("the node has stopped", () -> cluster.running(node).isEmpty());
    }

    /** Only a flush saves the records of the last segment. */
    private void assertForced(int node) {
        assertThat(partition.log(node).recoveryPoint()).isEqualTo(BATCHES);
        cluster.host(node).losePower();
        assertWhole(node);
    }

    @Test
    void aRemainingReplicaThatHasLostASegmentIsRepairedFirst() {
        fillOn(1, 2);
        partition.restart(2, () -> partition.lose(2, 1));
        partition.await("it is in sync", () -> partition.state().isr().contains(2));
        moveTo(2);
        assertWhole(2);
    }

    @Test
    void unnoticedDamageIsFoundInAllRemainingReplicas() {
        fillOn(2, 3, 1);
        partition.flip(2, 1);
        partition.flip(3, 1);
        moveTo(2, 3);
        assertWhole(2, 3);
    }

    @Test
    void aFollowerComparesAnUnexplainedGapWithItsLeader() {
        fillOn(1, 2);
        partition.restart(2, () -> loseWithoutTrace(2));
        moveTo(2);
        assertWhole(2);
    }

    @Test
    void aCompactedLogKnowsItsSegmentsAfterPowerFailures() {
        partition.configure("cleanup.policy", "compact");
        for (int failure = 0; failure < 6; failure++) {
            if (failure % 2 == 1) {
                // Compaction rewrites the segment of a tombstone.
                partition.append(partition.tombstone("none"));
            }
            partition.fill(BATCHES);
            cluster.run(3_000);
            cluster.host(2).losePower();
            loseWithIndexes(2);
            partition.start(2);
            partition.awaitSound();

            assertThat(partition.keys(2)).isEqualTo(partition.keys(1));
        }
    }

    @Test
    void anUnexplainedGapIsNotCopiedWhileTheOtherReplicaIsDown() {
        fillOn(1, 2);
        stop(1);
        partition.restart(2, () -> loseWithoutTrace(2));
        partition.restart(2, () -> {});
        reassign(2, 3);
        cluster.run(40_000);
        assertThat(partition.offsets(3)).containsExactly(0L, 1L, 2L);
        partition.start(1);
        awaitReplicas(2, 3);
        assertWhole(2, 3);
    }

    @Test
    void aGapThatAllReplicasHaveHoldsUpNothing() {
        fillOn(1, 2);
        stop(1);
        loseWithoutTrace(1);
        partition.restart(2, () -> loseWithoutTrace(2));
        partition.start(1);
        moveTo(1, 3);
        assertThat(partition.offsets(3)).containsExactly(0L, 1L, 2L, 6L, 7L, 8L, 9L, 10L);
    }

    @Test
    void anAddedReplicaIsForced() {
        fillOn(1);
        moveTo(2);
        assertForced(2);
    }

    @Test
    void aRemainingReplicaIsForced() {
        fillOn(1, 2);
        moveTo(2);
        assertForced(2);
    }

    @Test
    void aCancelledMoveKeepsItsCopyUntilTheFormerReplicaIsSound() {
        fillOn(1);
        stop(3);
        reassign(2, 3);
        partition.await("the copy is in sync", () -> partition.state().isr().contains(2));
        partition.flip(1, 1);
        cluster.operator().cancelMove(partition.id());
        awaitReplicas(1);
        assertWhole(1);
    }

    @Test
    void aMoveWaitsForARemovedReplicaThatIsDownWithTheOnlySoundCopy() {
        fillOn(1, 2);
        stop(1);
        partition.flip(2, 1);
        reassign(2);
        cluster.run(10_000);
        assertThat(partition.state().isReassigning()).isTrue();
        partition.start(1);
        awaitReplicas(2);
        assertWhole(2);
    }

    @Test
    void anOperatorCanGiveUpTheRecordsOfABrokerThatIsDown() {
        fillOn(1, 2);
        stop(1);
        partition.flip(2, 1);
        partition.configure("unclean.leader.election.enable", "true");
        moveTo(2);
    }

    @Test
    void aMoveEndsUnderSteadyWrites() {
        fillOn(1, 2);
        reassign(2, 3);
        for (int batch = 0; partition.state().replicas().contains(1); batch++) {
            assertThat(batch).isLessThan(100);
            partition.fill(1);
        }
    }

    @Test
    void aRepairKeepsItsOldRecordsUntilTheNewOnesAreForced() {
        fillOn(1, 2, 3);
        partition.restart(2, () -> partition.lose(2, 1));
        partition.awaitSound();
        assertForced(2);
    }
}
