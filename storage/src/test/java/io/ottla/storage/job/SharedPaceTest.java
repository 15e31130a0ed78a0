package io.ottla.storage.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.TopicPartition;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.log.SpaceReserve;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Two jobs work on a disk of 200 MiB/s in virtual time, beside requests whose latency depends on the jobs' rate. */
class SharedPaceTest {
    private static final int MIB = 1 << 20;
    private static final int STEP_MS = 10;

    private final DiskJobs jobs = new DiskJobs(new SimulatedDisk(1), SpaceReserve.DEFAULT);
    private final List<DiskJob> running = new ArrayList<>();
    private final long[] dueMs = new long[2];
    private final Deque<Long> lastStepsMs = new ArrayDeque<>();
    private long nowMs;
    private int requestBytes = 100;

    private record Outcome(int mibPerSecond, int slowPercent) {}

    @BeforeEach
    void beginAfterCalmRequests() {
        jobs.requests().timeBy(() -> nowMs, () -> nowMs);
        run(10, rate -> 4);
        for (JobKind kind : List.of(JobKind.COMPACTION, JobKind.MOVE)) {
            running.add(jobs.open(kind, new TopicPartition("t", 0), Path.of("/" + kind)));
        }
    }

    private int queueAbove120(int rate) {
        return rate > 120 ? 80 : 4;
    }

    /** @param latencyMs gets the MiB/s of the last 200 ms */
    private Outcome run(int seconds, IntUnaryOperator latencyMs) {
        int steps = 0;
        int slow = 0;
        for (long endMs = nowMs + seconds * 1_000L; nowMs < endMs; nowMs++) {
            for (int i = 0; i < running.size(); i++) {
                if (nowMs >= dueMs[i]) {
                    dueMs[i] = nowMs + running.get(i).done(MIB, nowMs) + STEP_MS;
                    lastStepsMs.add(nowMs);
                    steps++;
                }
            }
            lastStepsMs.removeIf(stepMs -> stepMs <= nowMs - 200);
            int tookMs = latencyMs.applyAsInt(5 * lastStepsMs.size());
            if (nowMs % 10 == 0 && tookMs >= 0) {
                jobs.requests().answered(nowMs - tookMs, requestBytes);
                slow += tookMs > 8 ? 1 : 0;
            }
        }
        return new Outcome(steps / seconds, slow / seconds);
    }

    @Test
    void workThatDelaysRequestsTakesWhatIsLeft() {
        Outcome outcome = run(120, this::queueAbove120);
        assertThat(outcome.mibPerSecond()).isBetween(85, 120);
        assertThat(outcome.slowPercent()).isLessThan(8);
    }

    @Test
    void aLimitIsReportedOnlyWhileItHoldsWorkBack() {
        run(10, rate -> 6);
        assertThat(jobs.limitsThatHold()).isEmpty();

        run(10, this::queueAbove120);
        assertThat(jobs.limitsThatHold().values())
                .isNotEmpty()
                .allSatisfy(limit -> assertThat(limit).isBetween(16L * MIB, 150L * MIB));

        nowMs += 4_000;
        assertThat(jobs.limitsThatHold()).isEmpty();
    }

    @Test
    void harmlessWorkHasNoLimit() {
        assertThat(run(20, rate -> 6).mibPerSecond()).isEqualTo(200);
    }

    @Test
    void aWaitForAFewTimeSlicesIsNoHarm() {
        assertThat(run(20, rate -> rate > 120 ? 18 : 4).mibPerSecond()).isEqualTo(200);
    }

    @Test
    void theLimitEndsWithTheRequests() {
        assertThat(run(10, this::queueAbove120).mibPerSecond()).isLessThan(130);
        run(4, rate -> -1);
        assertThat(run(5, rate -> -1).mibPerSecond()).isEqualTo(200);
    }

    @Test
    void aDelayWithAnotherCauseSlowsTheWorkOnlyBriefly() {
        run(5, rate -> 4);
        assertThat(run(10, rate -> 300).mibPerSecond()).isBetween(66, 150);
        assertThat(run(10, rate -> 300).mibPerSecond()).isEqualTo(200);
        run(30, rate -> 4);
        assertThat(run(30, this::queueAbove120).mibPerSecond())
                .as("the delay is forgotten")
                .isLessThan(120);
    }

    @Test
    void workGoesOnEvenIfAnyOfItHurts() {
        assertThat(run(60, rate -> 4 + rate * rate).mibPerSecond()).isBetween(40, 150);
    }

    @Test
    void aBacklogGainsOnHeavyWrites() {
        requestBytes = 40 * MIB / 100;
        assertThat(run(30, this::queueAbove120).mibPerSecond()).isGreaterThan(4 * 40);
    }

    @Test
    void aThrottleHoldsBesideThePace() {
        jobs.throttle(JobKind.MOVE, 2 * MIB);
        jobs.throttle(JobKind.COMPACTION, 3 * MIB);
        assertThat(run(30, this::queueAbove120).mibPerSecond()).isEqualTo(5);
    }
}
