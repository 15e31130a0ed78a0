package io.ottla.broker.data.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.disk.NoPermissionException;
import io.ottla.storage.disk.sim.SimulatedDisk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Checkpoint files follow the changes of partitions, and are not written when nothing changes. */
class PartitionCheckpointsTest {
    private static final Path CHECKPOINT = Path.of("replication-offset-checkpoint");
    private static final Path RECOVERY_POINTS = Path.of("recovery-point-offset-checkpoint");
    private static final int PARTITIONS = 40;

    private final SimulatedBroker broker = SimulatedBroker.start(2);
    private final Requests requests = new Requests(broker);

    @Test
    void changedHighWatermarksAreWritten() throws IOException {
        broker.createTopic("topic", PARTITIONS);
        requests.appendAll("topic", 3, "a", "b");
        broker.advance(10_000);
        assertThat(lines()).hasSize(PARTITIONS).contains("topic 3 2", "topic 4 0");
        requests.appendAll("topic", 4, "c");
        broker.advance(10_000);
        assertThat(lines()).hasSize(PARTITIONS).contains("topic 3 2", "topic 4 1");
    }

    @Test
    void deletedTopicsAreRemovedFromTheCheckpoint() throws IOException {
        var id = broker.createTopic("topic", 2);
        broker.createTopic("other", 2);
        requests.appendAll("topic", 0, "a");
        broker.advance(10_000);
        broker.deleteTopic(id);
        broker.advance(10_000);
        assertThat(lines()).containsExactlyInAnyOrder("other 0 0", "other 1 0");
    }

    @Test
    void anIdleBrokerWritesNothing() {
        broker.createTopic("topic", PARTITIONS);
        requests.appendAll("topic", 3, "a");
        broker.advance(400_000);
        List<SimulatedDisk.Operation> seen = new ArrayList<>();
        broker.disk.inject((operation, path) -> {
            seen.add(operation);
            return Optional.empty();
        });
        broker.advance(200_000);
        assertThat(seen).doesNotContain(SimulatedDisk.Operation.WRITE);
    }

    @Test
    void aStopWritesAllCheckpoints() throws IOException {
        broker.createTopic("topic", 1);
        broker.createTopic("other", 1);
        requests.appendAll("topic", 0, "a", "b");
        broker.advance(70_000);
        broker.stop();
        SimulatedBroker after = broker.startAgain(broker.disk);
        assertThat(after.partition("topic", 0).highWatermark()).isEqualTo(2);
        assertThat(after.partition("topic", 0).log().recoveryPoint()).isEqualTo(2);
    }

    /**
     * The log has lost its last record. With the old recovery point, a new record in this place would count as flushed.
     */
    @Test
    void theRecoveryPointOfALogThatLostItsEndIsCorrected() throws IOException {
        SimulatedDisk left = killWithFlushedRecords();
        Path log = Path.of("/data/a/topic-0/00000000000000000000.log");
        try (DiskFile file = left.open(log, Disk.Mode.WRITE)) {
            file.truncate(file.size() - 1);
        }
        assertThat(lines(left, RECOVERY_POINTS)).contains("topic 0 3");

        SimulatedBroker after = broker.startAgain(left);

        assertThat(lines(left, RECOVERY_POINTS)).contains("topic 0 2");
        Requests again = new Requests(after);
        again.appendAll("topic", 0, "d");
        assertThat(Records.values(again.read("topic", 0, 0).records())).containsExactly("0:a", "1:b", "2:d");
    }

    @Test
    void aStartWithIntactLogsWritesNoRecoveryPoints() throws IOException {
        SimulatedDisk left = killWithFlushedRecords();
        List<Path> written = new ArrayList<>();
        left.inject((operation, path) -> {
            if (operation == SimulatedDisk.Operation.WRITE) {
                written.add(path.getFileName());
            }
            return Optional.empty();
        });

        broker.startAgain(left);

        assertThat(written).noneMatch(name -> name.toString().startsWith(RECOVERY_POINTS.toString()));
    }

    @Test
    void aRecoveryPointThatMayNotBeWrittenIsTriedAgain() {
        broker.createTopic("topic", 1);
        broker.disk.inject((operation, path) -> path.getFileName().toString().startsWith(RECOVERY_POINTS.toString())
                ? Optional.of(new NoPermissionException("write", path, null))
                : Optional.empty());
        AtomicBoolean stored = new AtomicBoolean();

        broker.service.storeRecoveryPoint(broker.partition("topic", 0), () -> stored.set(true));
        broker.settle();
        assertThat(stored).isFalse();

        broker.disk.heal();
        broker.advance(10_000);
        assertThat(stored).isTrue();
    }

    @Test
    void aRecoveryPointDoesNotWaitForTheFileOfAnotherFolder() {
        broker.createTopic("topic", 2);
        Path own = broker.partition("topic", 0).log().folder().getParent();
        broker.disk.inject((operation, path) ->
                !path.startsWith(own) && path.getFileName().toString().startsWith(RECOVERY_POINTS.toString())
                        ? Optional.of(new NoPermissionException("write", path, null))
                        : Optional.empty());
        AtomicBoolean stored = new AtomicBoolean();

        broker.service.storeRecoveryPoint(broker.partition("topic", 0), () -> stored.set(true));
        broker.settle();

        assertThat(stored).isTrue();
    }

    private SimulatedDisk killWithFlushedRecords() {
        broker.createTopic("topic", 1, "flush.messages", "1");
        requests.appendAll("topic", 0, "a", "b", "c");
        broker.advance(61_000);
        return broker.disk.afterKill();
    }

    private List<String> lines() throws IOException {
        return lines(broker.disk, CHECKPOINT);
    }

    /** The entries in the checkpoint files of all data folders: topic, partition and offset. */
    private static List<String> lines(Disk disk, Path checkpoint) throws IOException {
        List<String> lines = new ArrayList<>();
        for (Path dir : List.of(Path.of("/data/a"), Path.of("/data/b"))) {
            Path file = dir.resolve(checkpoint);
            if (disk.exists(file)) {
                String text = StandardCharsets.UTF_8
                        .decode(AtomicFile.read(disk, file).orElseThrow())
                        .toString();
                lines.addAll(text.lines().skip(2).toList());
            }
        }
        return lines;
    }
}
