package io.ottla.storage.dirs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.TopicPartition;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.disk.DiskFullException;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.disk.sim.SimulatedDisk.Operation;
import io.ottla.storage.log.LogConfig;
import io.ottla.storage.log.Shortage;
import io.ottla.storage.log.StorageFailure;
import io.ottla.storage.log.environment.LogEnvironment;
import io.ottla.storage.log.environment.PendingDeletions;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.log.state.RecoveredLog;
import io.ottla.storage.producer.AppendOrigin;
import io.ottla.storage.producer.ProducerSettings;
import io.ottla.storage.segment.FilePool;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.io.Uuid;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that {@link LogDirs} creates, finds and deletes partitions, and stores checkpoint files. */
class LogDirsTest {
    private static final Uuid TOPIC = new Uuid(5, 6);
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);

    private final DirsTestBed bed = new DirsTestBed();

    @Test
    void createsAPartitionInTheFolderWithTheFewestPartitions() throws Exception {
        LogDirs dirs = bed.open();
        for (int i = 0; i < 5; i++) {
            create(dirs, new TopicPartition("t", i));
        }
        assertThat(dirs.partitionsIn(dirs.online().get(0))).hasSize(3);
        assertThat(dirs.partitionsIn(dirs.online().get(1))).hasSize(2);
        assertThat(dirs.dirOf(new TopicPartition("t", 1)))
                .contains(dirs.online().get(1));
        assertThatThrownBy(() -> create(dirs, new TopicPartition("t", 1))).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void findsPartitionsWithTheirCheckpointsAfterARestart() throws Exception {
        LogDirs dirs = bed.open();
        TopicPartition partition = new TopicPartition("with-dash.and_dot", 12);
        PartitionLog log = own(create(dirs, partition));
        append(log);
        append(log);
        log.updateHighWatermark(1);
        log.advanceLogStartOffset(1);
        log.closing().close();
        LogDir dir = dirs.dirOf(partition).orElseThrow();
        dir.write(OffsetCheckpoint.RECOVERY_POINT, Map.of(partition, log.recoveryPoint()));
        dir.write(OffsetCheckpoint.LOG_START_OFFSET, Map.of(partition, log.logStartOffset()));
        dir.write(OffsetCheckpoint.HIGH_WATERMARK, Map.of(partition, 1L));
        dirs.markCleanShutdown(42, Set.of());
        dirs.close();

        LogDirs again = bed.open();
        assertThat(again.online().getFirst().cleanShutdown()).isTrue();
        assertThat(again.online().getFirst().cleanShutdownBrokerEpoch()).hasValue(42);
        FoundPartition found = FoundLogs.in(again).getFirst();
        assertThat(found.partition()).isEqualTo(partition);
        assertThat(found.topicId()).contains(TOPIC);
        assertThat(found.highWatermark()).isEqualTo(1);
        RecoveredLog recovered = found.recover(bed.disk, LogConfig.DEFAULTS, ProducerSettings.DEFAULTS, 0);
        assertThat(recovered.checkpoint().logStartOffset()).isEqualTo(1);
        assertThat(recovered.logEndOffset()).isEqualTo(2);
        assertThat(recovered.files().unchanged()).isTrue();
        assertThat(again.dirOf(partition)).contains(found.dir());
    }

    /** A file is truncated after the broker has stopped cleanly. */
    @Test
    void recoversALogThatHasChangedSinceTheCleanStop() throws Exception {
        LogDirs dirs = bed.open();
        PartitionLog log = own(create(dirs, PARTITION));
        append(log);
        long firstBytes = log.sizeBytes();
        append(log);
        log.closing().close();
        LogDir dir = dirs.dirOf(PARTITION).orElseThrow();
        dir.write(OffsetCheckpoint.RECOVERY_POINT, Map.of(PARTITION, log.recoveryPoint()));
        dirs.markCleanShutdown(42, Set.of());
        dirs.close();
        try (DiskFile file = bed.disk.open(log.folder().resolve("00000000000000000000.log"), Disk.Mode.WRITE)) {
            file.truncate(firstBytes + 40);
        }

        FoundPartition found = FoundLogs.in(bed.open()).getFirst();
        RecoveredLog recovered = found.recover(bed.disk, LogConfig.DEFAULTS, ProducerSettings.DEFAULTS, 0);
        assertThat(recovered.logEndOffset()).isEqualTo(1);
        assertThat(recovered.checkpoint().recoveryPoint()).isLessThanOrEqualTo(1);
    }

    @Test
    void knowsTheLastBrokerEpochOnlyIfAllFoldersHaveTheSame() throws Exception {
        LogDirs dirs = bed.open();
        dirs.markCleanShutdown(42, Set.of());
        dirs.close();
        LogDirs agreed = bed.open();
        assertThat(agreed.cleanShutdownBrokerEpoch()).hasValue(42);
        agreed.markCleanShutdown(43, Set.of());
        CleanShutdownMarker.write(bed.disk, DirsTestBed.B, 42);
        agreed.close();
        LogDirs contradicting = bed.open();
        assertThat(contradicting.cleanShutdownBrokerEpoch()).isEmpty();
        CleanShutdownMarker.write(bed.disk, DirsTestBed.A, 44);
        contradicting.close();
        assertThat(bed.open().cleanShutdownBrokerEpoch())
                .as("only one folder has a marker")
                .isEmpty();
    }

    @Test
    void usesTheMarkerOfACleanStopOnce() throws Exception {
        LogDirs dirs = bed.open();
        dirs.markCleanShutdown(1, Set.of());
        dirs.close();
        bed.open();
        bed.disk = bed.disk.afterPowerLoss();
        assertThat(bed.open().online()).noneMatch(LogDir::cleanShutdown);
    }

    @Test
    void ignoresTheMetadataLogAndUnknownFolders() throws Exception {
        LogDirs dirs = bed.open();
        for (String name : List.of("__cluster_metadata-0", "notes", "t-0.abc-stray", "t-1.abc-delete", "t-x")) {
            bed.disk.createFolders(DirsTestBed.A.resolve(name));
        }
        bed.write(DirsTestBed.A.resolve("readme"), "text");
        bed.write(DirsTestBed.A.resolve("t-2"), "a file with the name of a log");
        assertThat(FoundLogs.in(dirs)).isEmpty();
    }

    @Test
    void refusesAPartitionInTwoFolders() throws Exception {
        LogDirs dirs = bed.open();
        bed.write(DirsTestBed.A.resolve("t-0").resolve("00000000000000000000.log"), "");
        bed.write(DirsTestBed.B.resolve("t-0").resolve("00000000000000000000.log"), "");
        assertThatThrownBy(() -> FoundLogs.in(dirs))
                .isInstanceOf(DataFolderException.class)
                .hasMessageContaining("/a and /b hold the partition t-0");
    }

    @Test
    void renamesADeletedPartitionAtOnceAndDeletesItLater() throws Exception {
        LogDirs dirs = bed.open();
        TopicPartition partition = new TopicPartition("t", 0);
        PartitionLog log = own(create(dirs, partition));
        append(log);
        log.closing().abandon();
        PendingDeletions.Deletion deletion =
                dirs.delete(partition, new Uuid(0xabcL, 1), 1000, 60_000).orElseThrow();
        assertThat(deletion.dueMs()).isEqualTo(61_000);
        String name = "t-0.0000000000000abc0000000000000001-delete";
        assertThat(bed.disk.list(DirsTestBed.A)).contains(name).doesNotContain("t-0");
        assertThat(dirs.dirOf(partition)).isEmpty();
        create(dirs, partition);
        deletion.run(bed.disk);
        assertThat(bed.disk.list(DirsTestBed.A)).doesNotContain(name).contains("t-0");
        assertThat(dirs.delete(new TopicPartition("none", 0), TOPIC, 0, 0)).isEmpty();
    }

    @Test
    void finishesDeletionsAfterARestart() throws Exception {
        LogDirs dirs = bed.open();
        TopicPartition partition = new TopicPartition("t", 0);
        own(create(dirs, partition)).closing().abandon();
        dirs.delete(partition, TOPIC, 0, 60_000);
        dirs.close();
        LogDirs again = bed.open();
        List<PendingDeletions.Deletion> leftovers = again.leftovers(5);
        assertThat(leftovers).hasSize(1);
        leftovers.forEach(deletion -> deletion.run(bed.disk));
        assertThat(bed.disk.list(DirsTestBed.A)).noneMatch(name -> name.endsWith("-delete"));
    }

    @Test
    void createsNoPartitionInAFailedFolder() throws Exception {
        LogDirs dirs = bed.open();
        TopicPartition lost = new TopicPartition("t", 0);
        create(dirs, lost);
        assertThat(dirs.takeOffline(DirsTestBed.A)).containsExactly(lost);
        assertThat(dirs.offline()).containsExactly(DirsTestBed.A);
        assertThat(dirs.dirOf(lost)).isEmpty();
        create(dirs, new TopicPartition("t", 1));
        create(dirs, new TopicPartition("t", 2));
        assertThat(dirs.partitionsIn(dirs.online().getFirst())).hasSize(2);
    }

    @Test
    void theFailureNamesTheDataFolder() throws Exception {
        LogDirs dirs = bed.open();
        bed.disk.limitSpace(0);
        assertThatThrownBy(() -> create(dirs, new TopicPartition("t", 0)))
                .isInstanceOfSatisfying(
                        StorageFailure.class,
                        failure -> assertThat(failure.logDir()).isEqualTo(DirsTestBed.A));
        assertThat(dirs.dirOf(new TopicPartition("t", 0))).isEmpty();
    }

    @Test
    void aRetryAfterAShortageCreatesThePartitionInTheChosenFolder() throws Exception {
        LogDirs dirs = bed.open();
        LogDir wanted = dirs.online().get(1);
        dirs.choose(PARTITION, wanted);
        bed.disk.limitSpace(0);
        assertThatThrownBy(() -> create(dirs, PARTITION)).isInstanceOf(Shortage.class);
        bed.disk.limitSpace(Long.MAX_VALUE);
        create(dirs, PARTITION);
        assertThat(dirs.dirOf(PARTITION)).contains(wanted);
    }

    /**
     * If the failed attempt left files behind, two data folders would hold the partition. The broker would then not
     * start.
     */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFailedCreationLeavesNothingBehind(boolean hasEmptyFolder) throws Exception {
        LogDirs dirs = bed.open();
        if (hasEmptyFolder) {
            bed.disk.createFolders(DirsTestBed.A.resolve("t-0"));
            bed.disk.forceDirectory(DirsTestBed.A);
        }
        dirs.choose(PARTITION, dirs.online().get(0));
        bed.disk.inject((operation, path) ->
                operation == Operation.CREATE && path.getFileName().toString().endsWith(".log")
                        ? Optional.of(new DiskFullException(path, null))
                        : Optional.empty());
        assertThatThrownBy(() -> dirs.create(PARTITION, TOPIC, LogConfig.DEFAULTS, ProducerSettings.DEFAULTS, true, 0))
                .isInstanceOf(Shortage.class);
        bed.disk.heal();
        dirs.choose(PARTITION, dirs.online().get(1));
        create(dirs, PARTITION);

        for (SimulatedDisk left : List.of(bed.disk.afterKill(), bed.disk.afterPowerLoss())) {
            assertThat(left.stat(DirsTestBed.A.resolve("t-0")).kind()).isEqualTo(Disk.Kind.MISSING);
        }
    }

    @Test
    void aPowerFailureDoesNotBringBackALogThatAnotherFolderHolds() throws Exception {
        LogDirs dirs = bed.open();
        dirs.choose(PARTITION, dirs.online().get(0));
        create(dirs, PARTITION);
        bed.disk.forceDirectory(DirsTestBed.A);
        dirs.delete(PARTITION, TOPIC, 0, 0);
        dirs.choose(PARTITION, dirs.online().get(1));
        create(dirs, PARTITION);

        for (int i = 0; i < 20; i++) {
            SimulatedDisk left = bed.disk.afterPowerLoss();
            assertThat(left.stat(DirsTestBed.A.resolve("t-0")).kind()).isEqualTo(Disk.Kind.MISSING);
        }
    }

    @Test
    void aCreationThatRunsOutOfFilesLeavesNoTopicId() throws Exception {
        LogDirs dirs = bed.open();
        dirs.choose(PARTITION, dirs.online().get(0));
        bed.disk.inject((operation, path) -> {
            if (operation == Operation.WRITE) {
                bed.disk.limitOpenFiles(0);
            }
            return Optional.empty();
        });
        assertThatThrownBy(() -> create(dirs, PARTITION)).isInstanceOf(Shortage.class);
        bed.disk.heal();
        bed.disk.limitOpenFiles(Integer.MAX_VALUE);
        dirs.choose(PARTITION, dirs.online().get(1));
        create(dirs, PARTITION);

        bed.disk = bed.disk.afterKill();
        assertThat(FoundLogs.in(bed.open())).hasSize(1);
    }

    @Test
    void ignoresADamagedTopicId() throws Exception {
        LogDirs dirs = bed.open();
        create(dirs, new TopicPartition("t", 0));
        dirs.close();
        Path file = DirsTestBed.A.resolve("t-0").resolve("partition.metadata");
        assertThat(bed.text(file)).isEqualTo("version: 0\ntopic_id: " + TOPIC);
        bed.write(file, "version: 0\n");
        FoundPartition found = FoundLogs.in(bed.open()).getFirst();
        assertThat(found.topicId()).isEmpty();
    }

    /** Without its topic id, a log could be taken over by a later topic of the same name. */
    @Test
    void aRestoredTopicIdSurvivesAPowerFailure() throws Exception {
        for (int seed = 0; seed < 20; seed++) {
            DirsTestBed one = new DirsTestBed();
            one.disk = new SimulatedDisk(seed);
            LogDirs dirs = one.open();
            create(dirs, PARTITION);
            LogDir dir = dirs.dirOf(PARTITION).orElseThrow();
            one.disk.forceDirectory(dir.path());
            one.disk.delete(FolderContent.folderOf(dir, PARTITION).resolve(PartitionMetadata.FILE_NAME));
            dirs.close();
            LogDirs again = one.open();
            again.writeTopicId(FoundLogs.in(again).getFirst(), TOPIC);
            one.disk = one.disk.afterPowerLoss();
            assertThat(FoundLogs.in(one.open()).getFirst().topicId())
                    .as("seed %s", seed)
                    .contains(TOPIC);
        }
    }

    /** A power failure can bring back the folder of a deleted log, without its files. */
    @Test
    void ignoresAnEmptyFolderOfAPartitionThatIsElsewhere() throws Exception {
        LogDirs dirs = bed.open();
        create(dirs, PARTITION);
        LogDir dir = dirs.dirOf(PARTITION).orElseThrow();
        Path other = dir.path().equals(DirsTestBed.A) ? DirsTestBed.B : DirsTestBed.A;
        bed.disk.createFolders(other.resolve("t-0"));
        dirs.close();
        LogDirs again = bed.open();
        assertThat(FoundLogs.in(again)).hasSize(1);
        assertThat(again.dirOf(PARTITION).orElseThrow().path()).isEqualTo(dir.path());
    }

    @Test
    void ignoresADamagedCheckpoint() throws Exception {
        LogDirs dirs = bed.open();
        bed.write(DirsTestBed.A.resolve("recovery-point-offset-checkpoint"), "0\n3\nt 0 5\n");
        assertThat(dirs.online().getFirst().read(OffsetCheckpoint.RECOVERY_POINT))
                .isEmpty();
        bed.write(DirsTestBed.A.resolve("recovery-point-offset-checkpoint"), "0\n1\nt 0 5\n");
        assertThat(dirs.online().getFirst().read(OffsetCheckpoint.RECOVERY_POINT))
                .isEqualTo(Map.of(new TopicPartition("t", 0), 5L));
    }

    @Test
    void keepsCheckpointEntriesUntilTheyChange() throws Exception {
        LogDirs dirs = bed.open();
        TopicPartition changed = new TopicPartition("t", 0);
        TopicPartition unchanged = new TopicPartition("t", 2);
        for (int i = 0; i < 3; i++) {
            create(dirs, new TopicPartition("t", i));
        }
        LogDir dir = dirs.dirOf(changed).orElseThrow();
        assertThat(dirs.dirOf(unchanged)).contains(dir);
        dir.write(OffsetCheckpoint.HIGH_WATERMARK, Map.of(changed, 1L, unchanged, 2L));
        dirs.close();

        LogDirs again = bed.open();
        assertThat(FoundLogs.in(again)).hasSize(3);
        LogDir sameDir = again.dirOf(changed).orElseThrow();
        again.note(OffsetCheckpoint.HIGH_WATERMARK, Map.of(changed, 7L));
        again.write(OffsetCheckpoint.HIGH_WATERMARK, sameDir);
        assertThat(sameDir.read(OffsetCheckpoint.HIGH_WATERMARK)).isEqualTo(Map.of(changed, 7L, unchanged, 2L));
        again.delete(unchanged, TOPIC, 0, 0);
        again.write(OffsetCheckpoint.HIGH_WATERMARK, sameDir);
        assertThat(sameDir.read(OffsetCheckpoint.HIGH_WATERMARK)).isEqualTo(Map.of(changed, 7L));
    }

    @Test
    void writesACheckpointOnlyIfItHasChanged() throws Exception {
        LogDirs dirs = bed.open();
        TopicPartition partition = new TopicPartition("t", 0);
        create(dirs, partition);
        LogDir dir = dirs.dirOf(partition).orElseThrow();
        dirs.write(OffsetCheckpoint.HIGH_WATERMARK, dir);
        bed.disk.limitSpace(0);
        dirs.note(OffsetCheckpoint.HIGH_WATERMARK, Map.of(partition, 0L));
        dirs.write(OffsetCheckpoint.HIGH_WATERMARK, dir);
        dirs.note(OffsetCheckpoint.HIGH_WATERMARK, Map.of(partition, 1L));
        assertThatThrownBy(() -> dirs.write(OffsetCheckpoint.HIGH_WATERMARK, dir))
                .isInstanceOf(StorageFailure.class);
        bed.disk.limitSpace(Long.MAX_VALUE);
        dirs.write(OffsetCheckpoint.HIGH_WATERMARK, dir);
        assertThat(dir.read(OffsetCheckpoint.HIGH_WATERMARK)).isEqualTo(Map.of(partition, 1L));
    }

    @ParameterizedTest
    @EnumSource
    void aNewLogDoesNotInheritCheckpointsOfADeletedOne(OffsetCheckpoint checkpoint) throws Exception {
        LogDirs dirs = bed.open();
        LogDir dir = createAndDelete(dirs, checkpoint);
        create(dirs, PARTITION);
        assertThat(dirs.dirOf(PARTITION)).contains(dir);
        bed.disk = bed.disk.afterPowerLoss();
        assertThat(bed.open().online().getFirst().read(checkpoint)).doesNotContainValue(100L);
    }

    @ParameterizedTest
    @EnumSource
    void aNewLogDoesNotInheritCheckpointsFromBeforeARestart(OffsetCheckpoint checkpoint) throws Exception {
        createAndDelete(bed.open(), checkpoint);
        bed.disk = bed.disk.afterKill();
        LogDirs again = bed.open();
        assertThat(again.online().getFirst().read(checkpoint)).containsValue(100L);
        assertThat(FoundLogs.in(again)).isEmpty();
        create(again, PARTITION);
        assertThat(again.online().getFirst().read(checkpoint)).doesNotContainValue(100L);
    }

    @ParameterizedTest
    @EnumSource
    void aMovedLogDoesNotInheritCheckpointsOfADeletedOne(OffsetCheckpoint checkpoint) throws Exception {
        LogDirs dirs = bed.open();
        LogDir dir = createAndDelete(dirs, checkpoint);
        String name = PartitionFolder.futureNameOf(PARTITION, TOPIC).orElseThrow();
        FutureFolder future = new FutureFolder(PARTITION, dir, dir.path().resolve(name));
        dirs.futures().create(future, TOPIC, LogConfig.DEFAULTS, ProducerSettings.DEFAULTS, 0);
        assertThat(dir.read(checkpoint)).doesNotContainValue(100L);
    }

    @Test
    void aNewLogChangesACheckpointOnlyToRemoveAnOldEntry() throws Exception {
        LogDirs dirs = bed.open();
        createAndDelete(dirs, OffsetCheckpoint.CLEANER);
        create(dirs, PARTITION);
        dirs.delete(PARTITION, new Uuid(7, 8), 0, 0);
        create(dirs, PARTITION);
        assertThat(bed.disk.list(DirsTestBed.A))
                .contains(OffsetCheckpoint.CLEANER.fileName())
                .doesNotContain(
                        OffsetCheckpoint.RECOVERY_POINT.fileName(), OffsetCheckpoint.LOG_START_OFFSET.fileName());
    }

    /** Creates a log, writes a checkpoint with offset 100 for it, and deletes the log. Returns its data folder. */
    private LogDir createAndDelete(LogDirs dirs, OffsetCheckpoint checkpoint) {
        create(dirs, PARTITION);
        LogDir dir = dirs.dirOf(PARTITION).orElseThrow();
        dirs.note(checkpoint, Map.of(PARTITION, 100L));
        dirs.write(checkpoint, dir);
        dirs.delete(PARTITION, TOPIC, 0, 0);
        return dir;
    }

    private RecoveredLog create(LogDirs dirs, TopicPartition partition) {
        return dirs.create(partition, TOPIC, LogConfig.DEFAULTS, ProducerSettings.DEFAULTS, false, 0);
    }

    private PartitionLog own(RecoveredLog recovered) {
        Disk disk = bed.disk;
        return new PartitionLog(
                recovered,
                LogConfig.DEFAULTS,
                new LogEnvironment(new FilePool(disk, 8), new PendingDeletions(), new Random(1)));
    }

    private static void append(PartitionLog log) {
        log.stage(new BatchBuilder().append(0, (byte[]) null, new byte[10]).build(), AppendOrigin.CLIENT, 0, 0);
        log.write();
    }
}
