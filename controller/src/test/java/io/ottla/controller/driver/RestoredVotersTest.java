package io.ottla.controller.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.disk.sim.SimulatedDisk;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** All nodes come back from snapshots of different moments. Only the snapshot of node N has the topic "before-N". */
@Tag("full")
final class RestoredVotersTest {
    private static final long LONG_WAIT_MS = 90_000;

    private ControllerSimulation cluster;

    @ParameterizedTest
    @CsvSource({"0, 1, 2, 3", "1, 1, 2, 3", "1, 2, 1, 3", "1, 1, 3, 2", "0, 2, 3, 1", "1, 3, 1, 2", "1, 3, 2, 1"})
    void theNewestSnapshotLeadsInAnyOrderOfStarts(int kraftVersion, int first, int second, int third)
            throws IOException {
        restoreAll(3, 0, kraftVersion);

        start(first, 10_000);
        start(second, LONG_WAIT_MS);
        assertThat(List.of(first, second)).noneMatch(id -> cluster.node(id).isActive());
        start(third, 10_000);

        assertThat(cluster.leader().id()).isEqualTo(3);
        cluster.heal();
        assertThat(topicsOf(1)).contains("before-1", "before-2", "before-3");
    }

    @Test
    void theOperatorCanGiveUpAVoterThatNeverReturns() throws IOException {
        restoreAll(3, 0, 1);

        for (int id : List.of(1, 2)) {
            cluster.node(id).start(cluster.nowMs(), OptionalLong.of(logEndOf(id)));
        }
        cluster.runFor(20_000);

        assertThat(cluster.call(Harness.topic("next", 1)).error).isNull();
        assertThat(topicsOf(cluster.leader().id())).contains("before-2").doesNotContain("before-3");
    }

    @Test
    void aVoterWithoutASnapshotJoinsOnANewDisk() throws IOException {
        restoreAll(3, 0, 1);
        cluster.formatAgain(List.of(3));

        cluster.heal();

        assertThat(topicsOf(3)).contains("before-2").doesNotContain("before-3");
    }

    /** As with dedicated controllers, node 4 has no vote. Its snapshot has a topic that all voters lack. */
    @Test
    void aBrokerWithTheNewestSnapshotTakesTheMetadataOfTheVoters() throws IOException {
        restoreAll(3, 1, 1);

        cluster.heal();

        assertThat(topicsOf(4)).contains("before-3").doesNotContain("before-4");
    }

    private void restoreAll(int voters, int observers, int kraftVersion) throws IOException {
        cluster = new ControllerSimulation(1, voters, observers, kraftVersion);
        cluster.heal();
        Map<Integer, SimulatedDisk> snapshots = new TreeMap<>();
        for (int id = 1; id <= voters + observers; id++) {
            cluster.call(Harness.topic("before-" + id, 1));
            cluster.runFor(1_000);
            snapshots.put(id, SimulatedFolders.snapshotOf(cluster.node(id).disk(), id));
        }
        for (Map.Entry<Integer, SimulatedDisk> snapshot : snapshots.entrySet()) {
            cluster.node(snapshot.getKey()).restore(snapshot.getValue());
        }
        cluster.runFor(1_000);
        cluster.published().forgetAll();
    }

    private long logEndOf(int id) throws IOException {
        SimulatedDisk disk = cluster.node(id).disk();
        return LogExtent.read(disk, SimulatedFolders.METADATA.log(), disk.list(SimulatedFolders.METADATA.log()))
                .endOffset();
    }

    private void start(int id, long thenMs) throws IOException {
        cluster.node(id).start(cluster.nowMs());
        cluster.runFor(thenMs);
    }

    private Set<String> topicsOf(int id) {
        return cluster.node(id).loop().image().topics().byName().keySet();
    }
}
