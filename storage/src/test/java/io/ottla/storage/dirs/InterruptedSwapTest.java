package io.ottla.storage.dirs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.TopicPartition;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.sim.SimulatedDisk.Operation;
import io.ottla.storage.log.LogConfig;
import io.ottla.storage.log.Shortage;
import io.ottla.storage.producer.ProducerSettings;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.io.Uuid;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests two ways in which a {@link ReplicaSwap} fails. The broker is killed between the two renames, or the disk
 * refuses a step and the renames are undone.
 */
class InterruptedSwapTest {
    private static final Uuid TOPIC = new Uuid(5, 6);
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);

    private final DirsTestBed bed = new DirsTestBed();

    @Test
    void theCopyOfACancelledMoveDoesNotBecomeTheLog() throws Exception {
        LogDirs dirs = bed.open();
        dirs.choose(PARTITION, dirs.online().get(0));
        dirs.create(PARTITION, TOPIC, LogConfig.DEFAULTS, ProducerSettings.DEFAULTS, false, 0);
        FutureFolder cancelled = copy(dirs, new Uuid(1, 1));
        Uuid id = new Uuid(2, 2);
        ReplicaSwap swap = dirs.futures().swapOf(copy(dirs, id));
        bed.disk.rename(swap.current(), swap.deleted());

        bed.disk = bed.disk.afterKill();
        List<FutureFolder> unfinished = bed.open().futures().settle(name -> true, failure -> {
            throw failure;
        });

        assertThat(unfinished).extracting(FutureFolder::folder).containsExactly(cancelled.folder());
        assertThat(bed.disk.exists(swap.live())).isTrue();
    }

    @Test
    void theCopyOfALostLogIsSetAsideIfOtherBrokersHaveReplicas() throws Exception {
        Path target = loseLogDuringMove(true);

        assertThat(bed.disk.list(target))
                .filteredOn(name -> name.startsWith("t-0"))
                .singleElement()
                .asString()
                .endsWith("-stray");
    }

    @Test
    void theCopyOfALostLogBecomesTheOnlyReplica() throws Exception {
        Path target = loseLogDuringMove(false);

        assertThat(bed.disk.list(target)).contains("t-0");
    }

    @Test
    void theUnfinishedCopyOfALogThatWasSetAsideDoesNotTakeItsPlace() throws Exception {
        LogDirs dirs = bed.open();
        Path source = dirs.online().get(0).path();
        dirs.choose(PARTITION, dirs.online().get(0));
        dirs.create(PARTITION, TOPIC, LogConfig.DEFAULTS, ProducerSettings.DEFAULTS, false, 0);
        Path target = copy(dirs, new Uuid(1, 1)).dir().path();
        bed.disk = bed.disk.afterKill();
        try (StoppedFolder stopped = StoppedFolder.lock(bed.disk, source).orElseThrow()) {
            stopped.setAside(PARTITION, new Uuid(2, 2));
        }

        bed.open().futures().settle(name -> false, failure -> {
            throw failure;
        });

        assertThat(bed.disk.list(target))
                .filteredOn(name -> name.startsWith("t-0"))
                .singleElement()
                .asString()
                .endsWith("-stray");
    }

    @Test
    void aCopyWithRecordsThatTheLogHasLostIsSetAside() throws Exception {
        LogDirs dirs = bed.open();
        dirs.choose(PARTITION, dirs.online().get(0));
        dirs.create(PARTITION, TOPIC, LogConfig.DEFAULTS, ProducerSettings.DEFAULTS, false, 0);
        FutureFolder future = copy(dirs, new Uuid(1, 1));
        Path segment = future.folder().resolve("00000000000000000000.log");
        AtomicFile.replace(
                bed.disk,
                segment,
                new BatchBuilder().append(0, new byte[1], new byte[1]).build());

        bed.disk = bed.disk.afterKill();
        List<FutureFolder> unfinished = bed.open().futures().settle(name -> true, failure -> {
            throw failure;
        });

        assertThat(unfinished).isEmpty();
        assertThat(bed.disk.list(future.dir().path())).anyMatch(name -> name.endsWith("-stray"));
    }

    /** Starts the broker again without the log that it was moving. Returns the data folder of the copy. */
    private Path loseLogDuringMove(boolean hasOtherReplicas) throws Exception {
        LogDirs dirs = bed.open();
        Path source = dirs.online().get(0).path();
        dirs.choose(PARTITION, dirs.online().get(0));
        dirs.create(PARTITION, TOPIC, LogConfig.DEFAULTS, ProducerSettings.DEFAULTS, false, 0);
        FutureFolder future = copy(dirs, new Uuid(1, 1));
        bed.disk.rename(source.resolve("t-0"), source.resolve("lost"));

        bed.disk = bed.disk.afterKill();
        List<FutureFolder> unfinished = bed.open().futures().settle(name -> hasOtherReplicas, failure -> {
            throw failure;
        });
        assertThat(unfinished).isEmpty();
        return future.dir().path();
    }

    @Test
    void aPowerFailureAfterAFailedSwapLeavesTheLog() throws Exception {
        LogDirs dirs = bed.open();
        dirs.choose(PARTITION, dirs.online().get(0));
        dirs.create(PARTITION, TOPIC, LogConfig.DEFAULTS, ProducerSettings.DEFAULTS, false, 0);
        Uuid id = new Uuid(1, 1);
        FutureFolder future = copy(dirs, id);
        ReplicaSwap swap = dirs.futures().swapOf(future);
        bed.disk.inject((operation, path) -> {
            if (operation == Operation.RENAME && path.equals(swap.future())) {
                bed.disk.limitOpenFiles(0);
            }
            return Optional.empty();
        });
        assertThatThrownBy(() -> swap.run(bed.disk)).isInstanceOf(Shortage.class);
        bed.disk.heal();
        bed.disk.limitOpenFiles(Integer.MAX_VALUE);

        dirs.futures().drop(future, new Uuid(2, 2), 0);

        for (int i = 0; i < 20; i++) {
            assertThat(bed.disk.afterPowerLoss().exists(swap.current())).isTrue();
        }
    }

    /** Begins to move the log to the second data folder. */
    private static FutureFolder copy(LogDirs dirs, Uuid id) {
        LogDir target = dirs.online().get(1);
        String name = PartitionFolder.futureNameOf(PARTITION, id).orElseThrow();
        FutureFolder future = new FutureFolder(PARTITION, target, target.path().resolve(name));
        dirs.futures().create(future, TOPIC, LogConfig.DEFAULTS, ProducerSettings.DEFAULTS, 0);
        return future;
    }
}
