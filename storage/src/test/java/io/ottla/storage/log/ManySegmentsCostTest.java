package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.disk.sim.DiskMeter.Cost;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the cost of each job on two logs, of which one has ten times the segments and leader epochs. */
@Tag("full")
class ManySegmentsCostTest {
    private static final int FEW = 280;
    private static final int SLACK_BYTES = 4_096;

    @Test
    void readsAndChecksCostTheSame() {
        List<MeteredLog> logs = twoLogs();
        assertSame("fetch", logs, one -> one.bed.read(5, 100, 6));

        assertSame("cold read", logs, one -> one.log().coldReads().scrub(5, 100));
        assertSame("election", logs, one -> {
            one.log().endOffsetForEpoch(5);
            one.log().epochs().assign(++one.leaderEpoch, one.log().logEndOffset());
            one.log().truncateTo(one.log().logEndOffset(), one.bed.nowMs);
        });
        assertSame("size", logs, one -> one.log().sizeBytes());
        assertSame("retention", logs, one -> one.log().retention().apply(one.bed.nowMs));
        assertSame("last time", logs, one -> one.log().search().lastTimestamp());
        assertGrowth("first search", logs, one -> one.log().search().firstAtOrAfter(one.bed.nowMs, 0), 1.2);
        assertSame("largest time", logs, one -> one.log().search().maxTimestamp());
    }

    @Test
    void rollsAndCutsCostTheSame() {
        List<MeteredLog> logs = twoLogs();
        // The array of snapshots grows once for each further half of the log.
        logs.forEach(MeteredLog::addSegment);
        assertSame("roll", logs, MeteredLog::addSegment);
        logs.forEach(one -> one.addBatches(5));
        logs.forEach(MeteredLog::restart);
        assertSame("cut", logs, one -> one.log().truncateTo(one.log().logEndOffset() - 1, one.bed.nowMs));
    }

    @Test
    void segmentsExpireInEqualSteps() {
        List<MeteredLog> logs = twoLogs();
        logs.forEach(one -> one.bed.nowMs += Duration.ofDays(8).toMillis());
        assertSame(
                "step",
                logs,
                one -> assertThat(one.log().retention().apply(one.bed.nowMs)).isPositive());

        MeteredLog large = logs.getLast();
        while (large.log().sizeBytes() > 0) {
            assertThat(large.log().retention().apply(large.bed.nowMs)).isBetween(1, FEW / 2);
        }
        assertThat(large.log().logStartOffset()).isEqualTo(10 * FEW);
    }

    @Test
    void startsAndStopsGrowWithTheSegmentsOnly() {
        List<MeteredLog> logs = twoLogs();
        logs.forEach(MeteredLog::addSegment);
        assertGrowth("stop", logs, one -> one.log().closing().close(), 12);
        assertGrowth("clean start", logs, one -> one.start(true), 12);
        assertGrowth("start after a kill", logs, one -> one.bed.recoverReplica(0, false), 12);
    }

    @Test
    void aFetchPassesOverSegmentsWithoutAbortedTransactions() {
        MeteredLog one = MeteredLog.withSegments(3);
        one.copy(one.bed
                .builder("open")
                .producer(1, (short) 0, 0)
                .transactional()
                .build());
        for (int i = 0; i < 9; i++) {
            one.addSegment();
            if (i == 2) {
                one.abortTransaction();
            }
            if (i == 5) {
                one.copy(LogTestBed.marker(1, (short) 0, false, one.bed.nowMs));
            }
            assertThat(one.log().abortedTransactions(3, 4)).hasSize(i < 5 ? 0 : 1);
        }
    }

    private static List<MeteredLog> twoLogs() {
        List<MeteredLog> logs = List.of(MeteredLog.withSegments(FEW), MeteredLog.withSegments(10 * FEW));
        logs.forEach(one -> one.log().updateHighWatermark(Long.MAX_VALUE));
        return logs;
    }

    /** The first run after a start does not count. */
    private static void assertSame(String job, List<MeteredLog> logs, Consumer<MeteredLog> work) {
        logs.forEach(work);
        assertGrowth(job, logs, work, 1.2);
    }

    private static void assertGrowth(String job, List<MeteredLog> logs, Consumer<MeteredLog> work, double factor) {
        List<Cost> costs =
                logs.stream().map(one -> one.meter.of(() -> work.accept(one))).toList();

        Cost small = costs.getFirst();
        assertThat(costs.getLast())
                .as("%s, against %s", job, small)
                .matches(large -> large.calls() <= factor * small.calls(), "calls")
                .matches(large -> large.readBytes() <= factor * (small.readBytes() + SLACK_BYTES), "read")
                .matches(large -> large.writtenBytes() <= factor * (small.writtenBytes() + SLACK_BYTES), "written")
                .matches(large -> large.heapBytes() <= factor * (small.heapBytes() + SLACK_BYTES), "heap");
    }
}
