package io.ottla.storage.dirs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.ottla.storage.TopicPartition;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFullException;
import io.ottla.storage.disk.NoPermissionException;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.disk.sim.SimulatedDisk.Operation;
import io.ottla.storage.log.CutFile;
import io.ottla.storage.log.LogConfig;
import io.ottla.storage.log.StorageFailure;
import io.ottla.storage.producer.ProducerSettings;
import io.ottla.wire.io.Uuid;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/**
 * A replica leaves the broker, and later returns. Its old log must not come back with files missing, or beside a new
 * one. The broker does not start if two data folders have a log of the same partition.
 */
class RemovedLogTest {
    private static final Uuid TOPIC = new Uuid(5, 6);
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);
    private static final String REVERSED = new CutFile(0, 1, 2, 2, 0, CutFile.Reason.REVERSED).name();

    private final DirsTestBed bed = new DirsTestBed();

    @Test
    void aRemovalBeforeAKillSurvivesAPowerFailure() throws Exception {
        LogDirs dirs = bed.open();
        create(dirs, 0);
        bed.disk.forceDirectory(DirsTestBed.A);
        dirs.delete(PARTITION, TOPIC, 0, 0);
        bed.disk = bed.disk.afterKill();
        create(bed.open(), 1);

        for (int i = 0; i < 20; i++) {
            SimulatedDisk left = bed.disk.afterPowerLoss();
            assertThat(left.stat(DirsTestBed.A.resolve("t-0")).kind()).isEqualTo(Disk.Kind.MISSING);
        }
    }

    @Test
    void aPartlyDeletedLogDoesNotReturnAfterAPowerFailure() throws Exception {
        LogDirs dirs = bed.open();
        create(dirs, 0);
        Path folder = DirsTestBed.A.resolve("t-0");
        bed.disk.forceDirectory(folder);
        bed.disk.forceDirectory(DirsTestBed.A);

        dirs.delete(PARTITION, TOPIC, 0, 0).orElseThrow().run(bed.disk);

        for (int i = 0; i < 20; i++) {
            assertThat(bed.disk.afterPowerLoss().stat(folder).kind()).isEqualTo(Disk.Kind.MISSING);
        }
    }

    @Test
    void aLogIsDeletedOnADiskThatIsTooFullToForceTheRename() throws Exception {
        LogDirs dirs = bed.open();
        create(dirs, 0);
        bed.disk.inject((operation, path) ->
                operation == Operation.FORCE ? Optional.of(new DiskFullException(path, null)) : Optional.empty());

        dirs.delete(PARTITION, TOPIC, 0, 0).orElseThrow().run(bed.disk);

        assertThat(bed.disk.list(DirsTestBed.A)).noneMatch(name -> name.startsWith("t-0"));
    }

    @Test
    void aLogIsCreatedEvenIfAnotherDataFolderCannotBeRead() throws Exception {
        LogDirs dirs = bed.open();
        create(dirs, 0);
        dirs.delete(PARTITION, TOPIC, 0, 0);
        bed.disk.inject((operation, path) -> operation == Operation.FORCE && path.equals(DirsTestBed.A)
                ? Optional.of(new NoPermissionException("read", path, null))
                : Optional.empty());

        create(dirs, 1);

        assertThat(dirs.dirOf(PARTITION)).contains(dirs.online().get(1));
    }

    @Test
    void aLogWhoseRemovalFailedIsSetAsideBeforeTheNextIsCreated() throws Exception {
        LogDirs dirs = bed.open();
        create(dirs, 0);
        Path folder = DirsTestBed.A.resolve("t-0");
        bed.disk.protect(folder, true);
        assertThatThrownBy(() -> dirs.delete(PARTITION, TOPIC, 0, 0)).isInstanceOf(StorageFailure.class);
        bed.disk.protect(folder, false);

        create(dirs, 1);

        bed.disk = bed.disk.afterKill();
        assertThat(FoundLogs.in(bed.open())).hasSize(1);
    }

    @Test
    void theFilesOfAReversalOutlastAPowerFailureAtAnyStep() throws Exception {
        for (int step = 1; step < 30; step++) {
            bed.disk = new DirsTestBed().disk;
            LogDirs dirs = withFileOfReversal();
            var deletion = dirs.delete(PARTITION, TOPIC, 0, 0).orElseThrow();
            bed.disk.forceDirectory(DirsTestBed.A);
            bed.disk.crashIn(bed.disk.operations() + step);
            boolean hasEnded = catchThrowable(() -> deletion.run(bed.disk)) == null;
            bed.disk = bed.disk.afterPowerLoss();
            bed.open().leftovers(0).forEach(leftover -> leftover.run(bed.disk));

            assertOnlyReversedFileIsLeft();
            if (hasEnded) {
                return;
            }
        }
        throw new AssertionError("the deletion never ended");
    }

    @Test
    void theFilesOfAReversalOutlastADeletionOnAFullDisk() throws Exception {
        LogDirs dirs = withFileOfReversal();
        AtomicBoolean isFull = new AtomicBoolean(true);
        bed.disk.inject((operation, path) -> operation == Operation.RENAME && isFull.getAndSet(false)
                ? Optional.of(new DiskFullException(path, null))
                : Optional.empty());

        assertThat(dirs.delete(PARTITION, TOPIC, 0, 0)).isEmpty();

        assertOnlyReversedFileIsLeft();
    }

    private LogDirs withFileOfReversal() throws Exception {
        LogDirs dirs = bed.open();
        create(dirs, 0);
        Path folder = DirsTestBed.A.resolve("t-0");
        bed.disk.open(folder.resolve(REVERSED), Disk.Mode.CREATE).close();
        bed.disk.forceDirectory(folder);
        return dirs;
    }

    private void assertOnlyReversedFileIsLeft() throws Exception {
        String stray = PartitionFolder.strayNameOf(PARTITION, TOPIC);
        assertThat(bed.disk.list(DirsTestBed.A))
                .filteredOn(name -> name.startsWith("t-0"))
                .containsExactly(stray);
        assertThat(bed.disk.list(DirsTestBed.A.resolve(stray))).containsExactly(REVERSED);
    }

    /** @param dir the place of the data folder in {@code log.dirs} */
    private static void create(LogDirs dirs, int dir) {
        dirs.choose(PARTITION, dirs.online().get(dir));
        dirs.create(PARTITION, TOPIC, LogConfig.DEFAULTS, ProducerSettings.DEFAULTS, false, 0);
    }
}
