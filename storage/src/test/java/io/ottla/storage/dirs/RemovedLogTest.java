package io.ottla.storage.dirs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.TopicPartition;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFullException;
import io.ottla.storage.disk.NoPermissionException;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.disk.sim.SimulatedDisk.Operation;
import io.ottla.storage.log.LogConfig;
import io.ottla.storage.log.StorageFailure;
import io.ottla.storage.producer.ProducerSettings;
import io.ottla.wire.io.Uuid;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * A replica leaves the broker, and later returns. Its old log must not come back with files missing, or beside a new
 * one. The broker does not start if two data folders have a log of the same partition.
 */
class RemovedLogTest {
    private static final Uuid TOPIC = new Uuid(5, 6);
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);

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

    /** @param dir the place of the data folder in {@code log.dirs} */
    private static void create(LogDirs dirs, int dir) {
        dirs.choose(PARTITION, dirs.online().get(dir));
        dirs.create(PARTITION, TOPIC, LogConfig.DEFAULTS, ProducerSettings.DEFAULTS, false, 0);
    }
}
