package io.ottla.broker.data.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.job.DiskJobs;
import io.ottla.storage.log.SpaceReserve;
import io.ottla.storage.log.environment.PendingDeletions;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The keeper stays free for other tasks while a slow disk deletes files. */
class SlowDeletionTest {
    private long nowMs;

    @Test
    void aStepEndsAfterFiftyMilliseconds() throws IOException {
        SimulatedDisk disk = new SimulatedDisk(1);
        Path folder = Path.of("/data/gone").toAbsolutePath();
        disk.createFolders(folder);
        for (int i = 0; i < 500; i++) {
            disk.open(folder.resolve(i + ".index"), Disk.Mode.CREATE).close();
        }
        disk.inject((operation, path) -> {
            nowMs += 5;
            return Optional.empty();
        });
        DeletionSteps steps = new DeletionSteps(
                disk, new DiskJobs(disk, SpaceReserve.DEFAULT), new SimulatedThreads(() -> nowMs).keeper(), failure -> {
                    throw failure;
                });

        steps.add(new PendingDeletions.Deletion(folder.getParent(), List.of(folder), 0));

        assertThat(nowMs).isBetween(50L, 60L);
    }

    @Test
    void aLargeFileIsFollowedByThePauseOfItsDisk() throws IOException {
        SimulatedDisk disk = new SimulatedDisk(1);
        Path dir = Path.of("/data").toAbsolutePath();
        disk.createFolders(dir);
        try (DiskFile large = disk.open(dir.resolve("large"), Disk.Mode.CREATE)) {
            large.write(32 << 20, ByteBuffer.allocate(1));
        }
        disk.open(dir.resolve("next"), Disk.Mode.CREATE).close();
        DiskJobs jobs = new DiskJobs(disk, SpaceReserve.DEFAULT);
        jobs.shareOf(dir).noteCongested();
        SimulatedThreads threads = new SimulatedThreads(() -> nowMs);

        new DeletionSteps(disk, jobs, threads.keeper(), failure -> {})
                .add(new PendingDeletions.Deletion(dir, List.of(dir.resolve("large"), dir.resolve("next")), 0));

        assertThat(disk.list(dir)).containsExactly("next");
        nowMs += 200;
        threads.wakeKeeper();
        threads.runKeeper();
        assertThat(disk.list(dir)).isEmpty();
    }
}
