package io.ottla.controller.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.ControllerSettings;
import io.ottla.controller.image.ClusterImage;
import io.ottla.storage.disk.sim.SimulatedDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests when metadata snapshots are written, read and deleted. */
final class SnapshotsTest {
    private static final long DAY_MS = 86_400_000;
    private static final String FIRST = "00000000000000000000-0000000000.checkpoint";

    private final Harness harness = new Harness(1);

    private void createTopics(int from, int to) throws IOException {
        for (int index = from; index < to; index++) {
            harness.call(Harness.topic("topic-" + index, 5));
        }
        harness.turn();
    }

    @Test
    void aSnapshotIsWrittenAfterEnoughRecords() throws IOException {
        harness.snapshots = new ControllerSettings.Snapshots(10_000, 0);
        harness.open();
        harness.startBroker();
        createTopics(0, 5);
        assertThat(harness.files(".checkpoint")).containsExactly(FIRST);

        createTopics(5, 40);
        assertThat(harness.files(".checkpoint")).hasSizeGreaterThan(1).contains(FIRST);
    }

    @Test
    void aSnapshotIsWrittenAfterEnoughTimeIfThereAreNewRecords() throws IOException {
        harness.snapshots = new ControllerSettings.Snapshots(Long.MAX_VALUE, 1_000);
        harness.open();
        harness.startBroker();
        harness.nowMs += 1_000;
        harness.turn();
        harness.turn();
        assertThat(harness.files(".checkpoint")).hasSize(2);

        harness.nowMs += 1_000;
        harness.turn();
        harness.turn();
        assertThat(harness.files(".checkpoint")).hasSize(2);
    }

    @Test
    void anIdleControllerSleepsWhenASnapshotWouldBeDue() throws IOException {
        harness.snapshots = new ControllerSettings.Snapshots(Long.MAX_VALUE, 1_000);
        harness.open();
        for (int second = 0; second < 3; second++) {
            harness.nowMs += 1_000;
            harness.turn();
            harness.turn();
        }

        assertThat(harness.files(".checkpoint")).hasSize(2);
        assertThat(harness.loop().nextDeadlineMs()).isGreaterThan(harness.nowMs);
    }

    @Test
    void snapshotsAreWrittenInTimeWhenTheClockIsSetBack() throws IOException {
        harness.snapshots = new ControllerSettings.Snapshots(Long.MAX_VALUE, 1_000);
        harness.open();
        harness.startBroker();
        harness.nowMs -= DAY_MS;
        harness.turn();
        harness.nowMs += 1_000;
        harness.turn();
        harness.turn();
        assertThat(harness.files(".checkpoint")).hasSize(2);
    }

    @Test
    void oldLogFilesAreDeletedInTimeWhenTheClockIsSetBack() throws IOException {
        harness.snapshots = new ControllerSettings.Snapshots(4_000, 0);
        harness.log = new ControllerSettings.Log(2_048, Long.MAX_VALUE, 60_000, -1);
        harness.open();
        harness.startBroker();
        createTopics(0, 200);
        assertThat(harness.files(".deleted")).isNotEmpty();
        harness.nowMs -= DAY_MS;
        for (int minute = 0; minute < 5; minute++) {
            harness.turn();
            harness.nowMs += 60_000;
        }
        assertThat(harness.files(".deleted")).isEmpty();
    }

    @Test
    void aFailedSnapshotIsDeletedAndALaterOneSucceeds() throws IOException {
        harness.snapshots = new ControllerSettings.Snapshots(10_000, 0);
        harness.open();
        harness.startBroker();
        harness.disk.inject((operation, path) ->
                isUnfinished(operation, path) ? Optional.of(new IOException("simulated failure")) : Optional.empty());
        createTopics(0, 40);
        harness.disk.inject((operation, path) -> {
            if (isUnfinished(operation, path)) {
                throw new IllegalStateException("simulated bug");
            }
            return Optional.empty();
        });
        createTopics(40, 80);
        assertThat(harness.files(".checkpoint")).containsExactly(FIRST);
        assertThat(harness.files(MetadataFolder.UNFINISHED_SUFFIX)).isEmpty();

        harness.disk.heal();
        createTopics(80, 120);
        assertThat(harness.files(".checkpoint")).hasSizeGreaterThan(1);
    }

    private static boolean isUnfinished(SimulatedDisk.Operation operation, Path path) {
        return operation == SimulatedDisk.Operation.WRITE && path.toString().endsWith(MetadataFolder.UNFINISHED_SUFFIX);
    }

    @Test
    void aStartReadsTheSnapshotAndTheLogAfterIt() throws IOException {
        harness.snapshots = new ControllerSettings.Snapshots(10_000, 0);
        harness.open();
        harness.startBroker();
        createTopics(0, 40);
        harness.snapshots = Harness.NO_SNAPSHOTS;
        createTopics(40, 43);
        ClusterImage before = harness.image();

        harness.killAndOpen();

        assertThat(harness.image().topics()).isEqualTo(before.topics());
        assertThat(harness.image().topics().byName()).hasSize(43);
    }

    @Test
    void oldSnapshotsAndTheLogBeforeThemAreDeletedBySize() throws IOException {
        harness.snapshots = new ControllerSettings.Snapshots(4_000, 0);
        harness.log = new ControllerSettings.Log(2_048, Long.MAX_VALUE, 60_000, -1);
        harness.open();
        harness.startBroker();
        createTopics(0, 200);
        harness.nowMs += 120_000;
        harness.turn();

        assertThat(harness.files(".checkpoint")).doesNotContain(FIRST).isNotEmpty();
        assertThat(harness.files(".log")).doesNotContain("00000000000000000000.log");
        ClusterImage before = harness.image();
        harness.losePowerAndOpen();
        assertThat(harness.image().topics()).isEqualTo(before.topics());
    }

    @Test
    void aClockThatWasAheadKeepsNeitherItsSnapshotsNorItsSegment() throws IOException {
        long yearMs = 365 * 86_400_000L;
        harness.snapshots = new ControllerSettings.Snapshots(4_000, 0);
        harness.log = new ControllerSettings.Log(1 << 30, 60_000, -1, 60_000);
        harness.nowMs += yearMs;
        harness.open();
        harness.startBroker();
        createTopics(0, 50);
        List<String> ofTheFuture = harness.files(".checkpoint");

        harness.nowMs -= yearMs;
        for (int round = 1; round <= 5; round++) {
            createTopics(50 * round, 50 * round + 50);
            harness.nowMs += 120_000;
            harness.turn();
        }

        assertThat(harness.files(".checkpoint")).doesNotContainAnyElementsOf(ofTheFuture);
        assertThat(harness.files(".log")).doesNotContain("00000000000000000000.log");
    }

    /** The disk refuses to delete any file, so old snapshots and old segments of the log stay. */
    @Test
    void theControllerContinuesWhenOldSnapshotsCannotBeDeleted() throws IOException {
        harness.snapshots = new ControllerSettings.Snapshots(4_000, 0);
        harness.log = new ControllerSettings.Log(2_048, Long.MAX_VALUE, 60_000, -1);
        harness.open();
        harness.startBroker();
        harness.disk.inject((operation, path) -> operation == SimulatedDisk.Operation.DELETE
                ? Optional.of(new IOException("simulated failure"))
                : Optional.empty());
        createTopics(0, 200);
        harness.nowMs += 120_000;
        harness.turn();
        assertThat(harness.files(".checkpoint")).contains(FIRST);

        assertThat(harness.files(".deleted")).isNotEmpty();

        harness.disk.heal();
        createTopics(200, 250);
        assertThat(harness.files(".checkpoint")).doesNotContain(FIRST).isNotEmpty();
        assertThat(harness.killAndOpen().image().topics().byName()).hasSize(250);
        assertThat(harness.files(".deleted")).isEmpty();
    }

    @Test
    void oldSnapshotsAreDeletedByAgeExceptForTheLatest() throws IOException {
        harness.snapshots = new ControllerSettings.Snapshots(4_000, 0);
        harness.log = new ControllerSettings.Log(2_048, Long.MAX_VALUE, -1, 60_000);
        harness.open();
        harness.startBroker();
        createTopics(0, 30);
        int before = harness.files(".checkpoint").size();
        assertThat(before).isGreaterThan(2);
        harness.nowMs += 100_000;
        createTopics(30, 50);

        assertThat(harness.files(".checkpoint")).hasSizeLessThan(before).doesNotContain(FIRST);
        assertThat(harness.killAndOpen().image().topics().byName()).hasSize(50);
    }
}
