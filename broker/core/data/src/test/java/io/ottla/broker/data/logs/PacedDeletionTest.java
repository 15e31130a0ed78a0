package io.ottla.broker.data.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.TopicPartition;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.job.DiskJobs;
import io.ottla.storage.job.DiskShare;
import io.ottla.storage.job.JobKind;
import io.ottla.storage.log.SpaceReserve;
import io.ottla.storage.log.environment.PendingDeletions;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Work that frees room goes on while the disk is limited to about 16 MiB/s. The deleted files have 64 MiB and 0 bytes. */
class PacedDeletionTest {
    private static final long GIB = 1L << 30;
    private static final Path DIR = Path.of("/data").toAbsolutePath();

    private long nowMs;
    private final SimulatedDisk disk = new SimulatedDisk(1);
    private final DiskJobs jobs = new DiskJobs(disk, SpaceReserve.DEFAULT);
    private final DiskShare share = jobs.shareOf(DIR);
    private final SimulatedThreads threads = new SimulatedThreads(() -> nowMs);

    @BeforeEach
    void writeFilesAndDelayAProducer() throws IOException {
        disk.createFolders(DIR);
        try (DiskFile large = disk.open(DIR.resolve("large"), Disk.Mode.CREATE)) {
            large.write(64 << 20, ByteBuffer.allocate(1));
        }
        disk.open(DIR.resolve("next"), Disk.Mode.CREATE).close();
        disk.setVolumeSize(100 * GIB);
        disk.leaveRoomFor(50 * GIB);
        jobs.requests().timeBy(() -> nowMs, () -> nowMs);
        share.spend(5 << 20);
        jobs.requests().answered(-100, 1);
        nowMs = 250;
    }

    private void delete() {
        new DeletionSteps(disk, jobs, threads.keeper(), failure -> {})
                .add(new PendingDeletions.Deletion(DIR, List.of(DIR.resolve("large"), DIR.resolve("next")), 0));
    }

    private long deletionMs() throws IOException {
        long beganMs = nowMs;
        delete();
        while (!disk.list(DIR).isEmpty() && nowMs < 10_000) {
            nowMs++;
            threads.wakeKeeper();
            threads.runKeeper();
        }
        return nowMs - beganMs;
    }

    @Test
    void aLargeFileHoldsUpOtherWorkOnlyBriefly() {
        delete();

        assertThat(share.spend(1)).isBetween(1L, 125L);
    }

    @Test
    void aDeletionKeepsItsPartBesideMuchOtherWork() throws IOException {
        share.spend(GIB);

        assertThat(deletionMs()).isBetween(250L, 510L);
    }

    @Test
    void aNearlyFullDiskIsFreedAtOnce() throws IOException {
        disk.leaveRoomFor(GIB);

        assertThat(deletionMs()).isZero();
    }

    @Test
    void roomThatAJobLacksIsFreedAtOnce() throws IOException {
        jobs.open(JobKind.COPY, new TopicPartition("t", 0), DIR).needs(60 * GIB, 60 * GIB);

        assertThat(deletionMs()).isZero();
    }

    @Test
    void aCompactionKeepsItsPartBesideMuchOtherWork() {
        share.spend(GIB);

        assertThat(jobs.open(JobKind.COMPACTION, new TopicPartition("t", 0), DIR)
                        .done(256 << 10, nowMs))
                .isBetween(15L, 65L);
    }
}
