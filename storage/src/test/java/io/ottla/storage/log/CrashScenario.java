package io.ottla.storage.log;

import io.ottla.storage.TopicPartition;
import io.ottla.storage.dirs.FoundLogs;
import io.ottla.storage.dirs.FoundPartition;
import io.ottla.storage.dirs.LogDir;
import io.ottla.storage.dirs.LogDirs;
import io.ottla.storage.dirs.OffsetCheckpoint;
import io.ottla.storage.dirs.OpenRequest;
import io.ottla.storage.disk.FailedSyncMark;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.log.environment.LogEnvironment;
import io.ottla.storage.log.environment.PendingDeletions;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.log.state.RecoveredLog;
import io.ottla.storage.producer.ProducerSettings;
import io.ottla.storage.segment.FilePool;
import io.ottla.wire.io.Uuid;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/** The storage of a small broker with one partition, which starts, stops and crashes. A subclass takes the random steps, and knows what a crash must not lose. */
abstract class CrashScenario {
    static final Path DIR = Path.of("/data").toAbsolutePath();
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);

    final Random random;
    SimulatedDisk disk;
    PartitionLog log;
    long nowMs = 1_000_000;

    private final LogConfig config;
    private LogDirs dirs;
    private PendingDeletions deletions;

    CrashScenario(long seed, SimulatedDisk disk, LogConfig config) {
        this.random = new Random(seed);
        this.disk = disk;
        this.config = config;
    }

    abstract void step() throws Exception;

    /** Notes that all written records must now survive a power failure. */
    abstract void allIsDurable();

    /** Checks that all flushed records are there, and goes on with those that it finds. */
    abstract void checkAfterPowerLoss() throws Exception;

    /** Checks that all written records are there, and goes on with those that it finds. */
    abstract void checkAfterKill() throws Exception;

    /** Starts, and takes this number of steps. */
    void run(int steps) throws Exception {
        start();
        goOn(steps);
    }

    /** Takes this number of further steps. */
    void goOn(int steps) throws Exception {
        for (int i = 0; i < steps; i++) {
            nowMs += 10;
            step();
        }
    }

    void startAfterPowerLoss() throws Exception {
        disk = disk.afterPowerLoss();
        start();
        checkAfterPowerLoss();
    }

    void startAfterKill() throws Exception {
        disk = disk.afterKill();
        start();
        checkAfterKill();
    }

    /** The last writebacks before the kill have failed. The next run flushes all, and then the power fails. */
    void startAfterFailedSync() throws Exception {
        disk = disk.afterKill();
        disk.writeback().failInBackground(DIR.resolve(PARTITION.toString()));
        if (random.nextBoolean()) {
            disk.writeback().takeErrors(DIR);
        }
        FailedSyncMark.set(disk, DIR);
        startAfterKill();
        flush();
        startAfterPowerLoss();
    }

    /** Stops cleanly, and starts again. */
    void restart() throws Exception {
        log.closing().close();
        allIsDurable();
        checkpoint();
        dirs.markCleanShutdown(5, Set.of());
        dirs.close();
        start();
    }

    private void start() throws Exception {
        dirs = LogDirs.open(disk, new OpenRequest(List.of(DIR), DIR, 1, Optional.empty(), "c", () -> new Uuid(1, 2)));
        deletions = new PendingDeletions();
        dirs.leftovers(nowMs).forEach(left -> deletions.add(left.logDir(), left.files(), nowMs, 0));
        List<FoundPartition> found = FoundLogs.in(dirs);
        RecoveredLog recovered = found.isEmpty()
                ? dirs.create(PARTITION, new Uuid(3, 4), config, ProducerSettings.DEFAULTS, false, nowMs)
                : found.getFirst().recover(disk, config, ProducerSettings.DEFAULTS, nowMs);
        if (!found.isEmpty()) {
            dirs.note(
                    OffsetCheckpoint.RECOVERY_POINT,
                    Map.of(PARTITION, recovered.checkpoint().recoveryPoint()));
            dirs.note(
                    OffsetCheckpoint.LOG_START_OFFSET,
                    Map.of(PARTITION, recovered.checkpoint().logStartOffset()));
            dirs.write(OffsetCheckpoint.RECOVERY_POINT, dirs.online().getFirst());
            dirs.write(OffsetCheckpoint.LOG_START_OFFSET, dirs.online().getFirst());
        }
        log = new PartitionLog(recovered, config, new LogEnvironment(new FilePool(disk, 6), deletions, new Random(1)));
    }

    void flush() {
        log.flushes().flushAll();
        allIsDurable();
    }

    void deleteDueFiles() {
        deletions.takeDue(nowMs).forEach(deletion -> deletion.run(disk));
    }

    void checkpoint() {
        LogDir dir = dirs.online().getFirst();
        dir.write(OffsetCheckpoint.RECOVERY_POINT, Map.of(PARTITION, log.recoveryPoint()));
        dir.write(OffsetCheckpoint.LOG_START_OFFSET, Map.of(PARTITION, log.logStartOffset()));
        if (log.compactor().cleanedOffset().isPresent()) {
            dir.write(
                    OffsetCheckpoint.CLEANER,
                    Map.of(PARTITION, log.compactor().cleanedOffset().getAsLong()));
        }
    }
}
