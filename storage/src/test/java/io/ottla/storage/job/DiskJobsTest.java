package io.ottla.storage.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.TopicPartition;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.log.SpaceReserve;
import java.nio.file.Path;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Background jobs share the room, the memory and the throttles of a disk. */
class DiskJobsTest {
    private static final long MIB = 1 << 20;
    private final SimulatedDisk disk = new SimulatedDisk(1);
    private final DiskJobs jobs = new DiskJobs(disk, new SpaceReserve(OptionalLong.of(10 * MIB)));
    private int opened;

    @BeforeEach
    void leave100MibAboveTheReserve() {
        disk.limitSpace(110 * MIB);
    }

    /** Each job has another folder of the same file system. */
    private DiskJob open(JobKind kind, long roomMib) {
        DiskJob job = jobs.open(kind, new TopicPartition("t", opened), Path.of("/data" + opened));
        opened++;
        job.needs(roomMib * MIB, roomMib * MIB);
        return job;
    }

    private DiskJob running(JobKind kind, long roomMib) {
        DiskJob job = open(kind, roomMib);
        assertThat(job.mayRun(0)).isTrue();
        return job;
    }

    @Test
    void copiesThatDoNotFitTogetherRunInTurn() {
        DiskJob first = running(JobKind.COPY, 60);
        DiskJob second = open(JobKind.COPY, 60);
        assertThat(second.mayRun(0)).isFalse();
        assertThat(second.report().waitsFor()).isEqualTo("room that a copy has reserved");
        assertThat(first.mayRun(0)).isTrue();
        first.close();
        assertThat(second.mayRun(0)).isTrue();
        assertThat(first.mayRun(0)).isFalse();
        assertThat(jobs.reports()).extracting(JobReport::waitsFor).containsExactly("");
    }

    @Test
    void writtenBytesAreNoLongerReserved() {
        running(JobKind.MOVE, 60).done(50 * MIB, 0);
        disk.limitSpace(60 * MIB);
        assertThat(open(JobKind.MOVE, 41).mayRun(0)).isFalse();
        running(JobKind.MOVE, 40);
    }

    @Test
    void aJobThatCannotFitBlocksNoOther() {
        DiskJob large = open(JobKind.MOVE, 130);
        assertThat(large.mayRun(0)).isFalse();
        assertThat(large.report().waitsFor()).isEqualTo("30 MiB more room");
        running(JobKind.MOVE, 100);
    }

    @Test
    void aJobThatWaitsOrStallsLosesItsReservation() {
        running(JobKind.COPY, 60).waitFor("a leader");
        DiskJob stalled = running(JobKind.COPY, 60);
        assertThat(stalled.mayRun(30_000)).isTrue();
        running(JobKind.COPY, 60);
        assertThat(stalled.mayRun(30_001)).isFalse();
    }

    @Test
    void repairAndCompactionGetThroughOnAFullDisk() {
        DiskJob copy = running(JobKind.COPY, 100);
        disk.limitSpace(9 * MIB);
        DiskJob compaction = running(JobKind.COMPACTION, 1_000);
        running(JobKind.REPAIR, 5);
        assertThat(compaction.availableBytes()).isBetween(3 * MIB, 4 * MIB);
        assertThat(copy.mayRun(0)).isFalse();
        running(JobKind.SCRUB, 0);
    }

    @Test
    void eachKindHasItsShareOfMemory() {
        for (int i = 0; i < JobKind.REPAIR.runningMax(); i++) {
            running(JobKind.REPAIR, 0);
        }
        assertThat(open(JobKind.REPAIR, 0).mayRun(0)).isFalse();
        running(JobKind.CHECK, 0);
    }

    @Test
    void aPauseEndsWhenTheThrottleIsLifted() {
        jobs.throttle(JobKind.MOVE, 1);
        DiskJob job = running(JobKind.MOVE, 1);
        assertThat(job.done(MIB, 0)).isGreaterThan(MIB);
        jobs.throttle(JobKind.MOVE, Double.MAX_VALUE);
        assertThat(job.pauseMs(1)).isZero();
    }

    @Test
    void runningJobsShareTheThrottleOfTheirKind() {
        jobs.throttle(JobKind.MOVE, 1_000);
        DiskJob first = running(JobKind.MOVE, 1);
        DiskJob second = running(JobKind.MOVE, 1);
        assertThat(first.done(50_000, 0)).isEqualTo(100_000);
        assertThat(first.mayRun(100_000)).isTrue();
        assertThat(first.pauseMs(100_000)).isZero();
        assertThat(first.report().waitsFor()).as("a pause is no stall").isEmpty();
        second.close();
        assertThat(first.done(1_000, 100_000)).isEqualTo(1_000);
        assertThat(running(JobKind.COPY, 1).done(MIB, 0)).isZero();
    }
}
