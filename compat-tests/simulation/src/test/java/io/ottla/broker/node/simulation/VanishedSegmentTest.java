package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Guarantee;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files of a closed segment vanish under node 1. No scrub runs, so other work is the first to miss them. */
@Tag("full")
@Guarantee("replica-repair")
class VanishedSegmentTest {
    private static final String ALL_FILES = "log index timeindex snapshot";

    private final ScriptedPartition partition = new ScriptedPartition(1, node -> "\nottla.scrub.interval.ms=604800000");
    private final SimulatedCluster cluster = partition.cluster;

    @AfterEach
    void close() {
        partition.close();
    }

    @ParameterizedTest
    @CsvSource({"log, false", "log, true", ALL_FILES + ", false", ALL_FILES + ", true", "timeindex, true"})
    void compactionGoesOnAfterTheRepair(String suffixes, boolean areFilesClosed) {
        partition.append(partition.batch("replaced"));
        partition.fill(6);
        partition.append(partition.batch("replaced"));
        partition.fill(3);
        if (areFilesClosed) {
            restartAndAwaitSync();
        }
        remove(1, suffixes);

        KeyedWriter.COMPACTED.forEach(partition::configure);
        partition.configure("min.compaction.lag.ms", "1");

        partition.await("node 1 has compacted", () -> !partition.offsets(1).contains(0L));
        partition.awaitSound();
        assertThat(partition.keys(1)).hasSize(10);
    }

    @ParameterizedTest
    @ValueSource(strings = {"log", ALL_FILES})
    void retentionGoesOn(String suffixes) {
        partition.fill(10);
        restartAndAwaitSync();
        cluster.operator().prefer(partition.id(), 1);
        partition.await("node 1 leads", () -> partition.state().leader() == 1);
        remove(1, suffixes);

        partition.configure("retention.ms", "1");

        partition.await("all records have expired", () -> partition.offsets(1).isEmpty());
        partition.awaitSound();
    }

    /** The second segment has the offsets 3 to 5, and the logs diverge at offset 4. */
    @ParameterizedTest
    @CsvSource({"log, false", "log, true", ALL_FILES + ", false", ALL_FILES + ", true", "index, true"})
    void aFormerLeaderThatDivergesInTheSegmentGetsInSync(String suffixes, boolean areFilesClosed) {
        partition.fill(4);
        blockReplication();
        partition.fill(4);
        if (areFilesClosed) {
            partition.restart(1, () -> {});
        }
        partition.await("another node leads", () -> partition.state().leader() > 1);
        partition.fill(2);
        remove(1, suffixes);

        cluster.network().mend();

        partition.awaitSound();
        assertThat(partition.offsets(1)).containsExactly(0L, 1L, 2L, 3L, 4L, 5L);
        assertThat(partition.keys(1)).isEqualTo(partition.keys(2));
    }

    /** The truncation reads the producers from the first segment, since the second has lost its snapshot. */
    @Test
    void aFormerLeaderWithoutAnyClosedSegmentGetsInSync() {
        partition.fill(4);
        blockReplication();
        partition.fill(4);
        partition.restart(1, () -> {});
        partition.await("another node leads", () -> partition.state().leader() > 1);
        partition.fill(2);
        remove(1, ALL_FILES);
        remove(0, "log index timeindex");

        cluster.network().mend();

        partition.awaitSound();
        assertThat(partition.keys(1)).hasSize(6).isEqualTo(partition.keys(2));
    }

    private void blockReplication() {
        for (int other : List.of(2, 3)) {
            cluster.network().block(other, 1);
            cluster.network().block(1, other);
        }
        // The fetches that wait at the leader end first.
        cluster.run(1_000);
    }

    private void restartAndAwaitSync() {
        partition.restart(1, () -> {});
        partition.awaitSound();
    }

    private void remove(int segment, String suffixes) {
        cluster.log().expectFindings();
        Path log = partition.segments(1).get(segment);
        for (String suffix : suffixes.split(" ", -1)) {
            partition.files(1).delete(Path.of(log.toString().replace(".log", "." + suffix)));
        }
    }
}
