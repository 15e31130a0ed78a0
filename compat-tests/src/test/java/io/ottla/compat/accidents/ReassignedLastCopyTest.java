package io.ottla.compat.accidents;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.process.TargetKind;
import io.ottla.testkit.Guarantee;
import io.ottla.testkit.SmallDisk;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A reassignment keeps the old replica until the remaining ones are sound and on disk. */
@Tag("long")
@Guarantee("safe-reassignment")
class ReassignedLastCopyTest {
    private static final TopicPartition FIRST = Numbers.PARTITIONS.getFirst();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    private ThreeNodes nodes;

    @BeforeEach
    void prepare() {
        nodes = new ThreeNodes(TargetKind.OTTLA, folder, Duration.ofMinutes(3));
    }

    @AfterEach
    void close() {
        nodes.close();
    }

    private void reassign(Integer... replicas) throws InterruptedException {
        var move = Map.of(FIRST, Optional.of(new NewPartitionReassignment(List.of(replicas))));
        nodes.patience().await("the move to begin", () -> {
            nodes.admin().alterPartitionReassignments(move).all().get();
            return true;
        });
    }

    private void awaitRemovalFrom(int id) throws InterruptedException {
        nodes.patience()
                .await(
                        "the end of the move",
                        () -> !Files.exists(nodes.log(id, FIRST).folder()));
    }

    private void assertNothingIsLost() throws InterruptedException {
        Outcome outcome = nodes.numbers().read();
        assertThat(outcome.missing()).isZero();
        assertThat(outcome.pause()).isPresent();
    }

    private void loseSegmentOfSecondReplica() throws Exception {
        nodes.found();
        nodes.numbers().write(2_500);
        reassign(1, 2);
        awaitRemovalFrom(3);
        nodes.stop(1, 2);
        nodes.log(2, FIRST).deleteSegment(1);
    }

    @Test
    void aMoveToADamagedReplicaWaitsAndStatusTellsWhy() throws Exception {
        loseSegmentOfSecondReplica();
        nodes.start(2);
        reassign(2);
        nodes.patience().await("the list of moves", () -> {
            assertThat(nodes.admin()
                            .listPartitionReassignments()
                            .reassignments()
                            .get())
                    .containsKey(FIRST);
            return true;
        });
        nodes.patience()
                .await(
                        "the cause",
                        () -> nodes.terminal()
                                .status()
                                .finding("moves")
                                .filter(finding -> finding.cause().contains("broker 2 is damaged"))
                                .isPresent());
        nodes.start(1);
        awaitRemovalFrom(1);
        assertNothingIsLost();
    }

    @Test
    void aSegmentThatIsLostWithItsListIsCopiedFromTheOldReplica() throws Exception {
        loseSegmentOfSecondReplica();
        Files.delete(nodes.log(2, FIRST).folder().resolve("segment-list"));
        nodes.start(2);
        reassign(2, 3);
        nodes.start(1);
        awaitRemovalFrom(1);
        assertNothingIsLost();
    }

    @Test
    void aSingleReplicaSurvivesAPowerFailureRightAfterItsMove() throws Exception {
        Assumptions.assumeTrue(nodes.mountDisks(), SmallDisk.MISSING);
        nodes.found();
        reassign(1);
        awaitRemovalFrom(2);
        reassign(2);
        awaitRemovalFrom(1);
        nodes.kill(2);
        nodes.disk(2).copyDevice();
        nodes.disk(2).mountCopy();
        nodes.start(2);
        assertNothingIsLost();
    }
}
