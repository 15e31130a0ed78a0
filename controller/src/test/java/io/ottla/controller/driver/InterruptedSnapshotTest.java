package io.ottla.controller.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.disk.sim.SimulatedDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A voter ends while it stores the leader's snapshot. Its old log may end in records that were never committed. */
@Tag("full")
final class InterruptedSnapshotTest {
    private static final Path FIRST_SEGMENT = SimulatedFolders.METADATA.log().resolve("00000000000000000000.log");

    @Test
    void theStoredHighWatermarkStaysWithinTheOldLog() throws IOException {
        ControllerSimulation cluster = new ControllerSimulation(1, 3, 0, 1);
        cluster.heal();
        SimulatedController node = cluster.node(cluster.leader().id() % 3 + 1);
        cluster.isolate(node.id());
        cluster.runFor(100);
        long before = storedHighWatermark(node);
        for (int round = 0; round < 200 && cluster.leader().disk().exists(FIRST_SEGMENT); round++) {
            cluster.createTopics(20);
        }
        cluster.createTopics(20);

        failAtTheLastPiece(node);
        cluster.reconnect();
        cluster.runFor(60_000);

        assertThat(node.isUp()).isFalse();
        assertThat(storedHighWatermark(node)).isEqualTo(before);
        cluster.heal();
    }

    private static void failAtTheLastPiece(SimulatedController node) {
        // The simulation expects a refused write only from a full disk.
        node.fillDisk();
        node.disk().limitSpace(Long.MAX_VALUE);
        node.disk()
                .inject((operation, path) -> operation == SimulatedDisk.Operation.RENAME
                                && path.toString().contains(".checkpoint")
                        ? Optional.of(new IOException("no room for the snapshot's name"))
                        : Optional.empty());
    }

    private static long storedHighWatermark(SimulatedController node) throws IOException {
        return CommittedOffsetFile.read(node.disk(), SimulatedFolders.METADATA.highWatermark())
                .orElseThrow();
    }
}
