package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.disk.DiskFullException;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.log.LogTrust;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A replica of broker 1 has come back in another log directory, and a full disk keeps a start from renaming its former log. */
@Tag("full")
class FormerLogTest {
    private static final int CHECKPOINT_MS = 7_000;

    private final ScriptedPartition partition = new ScriptedPartition(1);
    private final SimulatedCluster cluster = partition.cluster;
    private final SimulatedHost host = cluster.host(1);
    private Path formerLog;
    private Path assignedDir;

    @BeforeEach
    void failStart() {
        cluster.log().expectFindings();
        partition.create(List.of(1, 2));
        partition.fill(3);
        cluster.run(CHECKPOINT_MS);
        formerLog = partition.log(1).folder();
        refuse(new IOException(SimulatedHost.DISK_FAILED), (operation, path) -> path.startsWith(formerLog.getParent()));
        moveTo(List.of(2, 3));
        moveTo(List.of(1, 2));
        partition.fill(5);
        cluster.run(CHECKPOINT_MS);
        assignedDir = partition.log(1).folder().getParent();
        stop(1);

        host.start();
        refuse(
                new DiskFullException(formerLog, null),
                (operation, path) -> operation == SimulatedDisk.Operation.RENAME
                        && path.toString().startsWith(formerLog.toString()));
        partition.await("the start has failed", () -> cluster.running(1).isEmpty());
    }

    @AfterEach
    void close() {
        partition.close();
    }

    @Test
    void aStartWithRoomRenamesTheFormerLog() {
        partition.start(1);

        assertThat(host.files().in(formerLog.getParent()))
                .doesNotContain(formerLog)
                .anyMatch(path -> path.toString().endsWith("-stray"));
        assertThat(partition.offsets(1)).hasSize(8);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theFormerLogIsShortAfterTheDiskOfTheNewOneIsReplaced(boolean keepsDirectoryId) {
        stop(2);
        host.files().in(assignedDir).stream()
                .filter(path -> !(keepsDirectoryId && path.endsWith("meta.properties")))
                .forEach(host.files()::delete);
        host.format();

        partition.start(1);

        assertThat(partition.log(1).folder()).isEqualTo(formerLog);
        assertThat(partition.log(1).health().trust()).isEqualTo(LogTrust.SHORT);
        partition.start(2);
        partition.await("both are in sync", () -> partition.state().isr().size() == 2);
        assertThat(partition.offsets(1)).isEqualTo(partition.offsets(2)).hasSize(8);
    }

    private void refuse(IOException reason, BiPredicate<SimulatedDisk.Operation, Path> isRefused) {
        host.disk().inject((operation, path) -> Optional.of(reason).filter(any -> isRefused.test(operation, path)));
    }

    private void moveTo(List<Integer> replicas) {
        cluster.operator().reassign(partition.id(), replicas);
        partition.await(
                "the replicas have moved",
                () -> partition.state().replicas().toList().equals(replicas)
                        && partition.state().isr().size() == replicas.size());
        cluster.run(2_000);
    }

    private void stop(int node) {
        partition.node(node).stop();
        partition.await("the node has stopped", () -> cluster.running(node).isEmpty());
    }
}
