package io.ottla.storage.dirs;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.TopicPartition;
import io.ottla.storage.disk.sim.SimulatedCrash;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.log.LogConfig;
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
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A broker is killed while it creates the log of a replicated partition. It starts again, appends records and loses
 * power. A log with records must still have its topic's id. Without the id, a new topic of the same name would get the
 * old records.
 */
@Tag("full")
class KilledCreationTest {
    private static final Uuid TOPIC = new Uuid(5, 6);
    private static final int SEEDS = 300;

    @Test
    void aLogWithRecordsStillHasTheIdOfItsTopic() throws Exception {
        int operation = 1;
        while (killIn(operation, 0)) {
            for (int seed = 1; seed < SEEDS; seed++) {
                killIn(operation, seed);
            }
            operation++;
        }
        assertThat(operation).as("operations of a creation").isGreaterThan(5);
    }

    /** The broker is killed while it removes a folder in which it could not create the log. */
    @Test
    void aHalfRemovedFolderDoesNotReturnBesideTheLog() throws Exception {
        for (int seed = 0; seed < SEEDS; seed++) {
            DirsTestBed bed = new DirsTestBed();
            bed.disk = new SimulatedDisk(seed);
            bed.disk.createFolders(DirsTestBed.A);
            bed.disk.createFolders(DirsTestBed.B);
            bed.disk.forceDirectory(DirsTestBed.A.getParent());
            bed.open();
            Path removed = DirsTestBed.B.resolve("t-0");
            bed.disk.createFolders(removed);
            PartitionMetadata.write(bed.disk, removed, TOPIC);
            PartitionMetadata.force(bed.disk, removed);
            bed.disk.forceDirectory(DirsTestBed.B);
            bed.disk.delete(removed.resolve(PartitionMetadata.FILE_NAME));
            bed.disk = bed.disk.afterKill();

            bed.open()
                    .create(new TopicPartition("t", 0), TOPIC, LogConfig.DEFAULTS, ProducerSettings.DEFAULTS, true, 0);
            bed.disk = bed.disk.afterPowerLoss();

            assertThat(FoundLogs.in(bed.open())).as("logs with seed %d", seed).hasSizeLessThan(2);
        }
    }

    /**
     * Kills the broker in a disk operation of the log's creation. The first operation is 1. Returns false if the
     * creation has fewer operations.
     */
    private static boolean killIn(int operation, int seed) throws Exception {
        DirsTestBed bed = new DirsTestBed();
        bed.disk = new SimulatedDisk(seed);
        bed.disk.createFolders(DirsTestBed.A);
        bed.disk.createFolders(DirsTestBed.B);
        bed.disk.forceDirectory(DirsTestBed.A.getParent());
        LogDirs dirs = bed.open();
        bed.disk.crashIn(bed.disk.operations() + operation);
        try {
            dirs.create(new TopicPartition("t", 0), TOPIC, LogConfig.DEFAULTS, ProducerSettings.DEFAULTS, true, 0);
            return false;
        } catch (SimulatedCrash died) {
            bed.disk = bed.disk.afterKill();
        }
        appendToAll(bed);
        bed.disk = bed.disk.afterPowerLoss();
        for (FoundPartition found : FoundLogs.in(bed.open())) {
            if (found.topicId().isEmpty()) {
                assertThat(recover(bed, found).logEndOffset())
                        .as("end of a log without an id, killed in operation %s, seed %s", operation, seed)
                        .isZero();
            }
        }
        return true;
    }

    /** Starts a broker, which appends a record to each log and flushes none. */
    private static void appendToAll(DirsTestBed bed) throws DataFolderException {
        LogDirs dirs = bed.open();
        for (FoundPartition found : FoundLogs.in(dirs)) {
            if (found.topicId().isEmpty()) {
                dirs.writeTopicId(found, TOPIC);
            }
            PartitionLog log = new PartitionLog(
                    recover(bed, found),
                    LogConfig.DEFAULTS,
                    new LogEnvironment(new FilePool(bed.disk, 8), new PendingDeletions(), new Random(1)));
            log.stage(new BatchBuilder().append(0, (byte[]) null, new byte[10]).build(), AppendOrigin.CLIENT, 0, 0);
            log.write();
        }
    }

    private static RecoveredLog recover(DirsTestBed bed, FoundPartition found) {
        return found.recover(bed.disk, LogConfig.DEFAULTS, ProducerSettings.DEFAULTS, 0);
    }
}
