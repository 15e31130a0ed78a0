package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.log.compact.CompactionTask;
import io.ottla.storage.log.cut.CutTask;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compactions and cuts work on a disk that is full, or fills meanwhile. */
class MakingRoomTest {
    private static final int VOLUME_BYTES = 4 << 20;
    private static final long LAST_BYTES = SpaceReserve.DEFAULT.lastBytesOf(VOLUME_BYTES);
    private static final String VALUE = "v".repeat(1_000);

    private final LogTestBed bed = LogTestBed.simulated(1)
            .with("cleanup.policy", "compact")
            .with("delete.retention.ms", 0)
            .open();

    @Test
    void aLogIsCompactedWhenCoordinatorsHaveFilledTheirPartOfTheReserve() {
        writeSegment(100, 5);
        leaveOnlyTheLastBytes();

        assertThat(bed.log.space().admitsCoordinators(1, bed.nowMs)).isFalse();
        assertThat(bed.compact()).isTrue();
        assertThat(bed.describe()).hasSize(5);
    }

    @Test
    void aSegmentThatDoesNotFitIsPassedOverAndItsTombstonesStay() {
        writeSegment(200, 200);
        bed.compact();
        bed.append(bed.keyed("key 199", null));
        writeSegment(100, 1);
        for (int round = 0; round < 3; round++) {
            leaveOnlyTheLastBytes();
            assertThat(bed.compact()).isTrue();
            assertThat(bed.describe()).hasSize(202).contains("200..200 200:key 199=");
            writeSegment(100, 1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"compaction", "cut", "repair"})
    void theDiskMayFillAtAnyPointOfTheLastStep(String work) {
        for (int point = 0; point < 25; point++) {
            new MakingRoomTest().fillDuring(work, point);
        }
    }

    @Test
    void oldRecordsInTheActiveSegmentExpireOnlyOnceTheFollowersStandStill() {
        LogTestBed backfill =
                LogTestBed.simulated(1).with("retention.ms", 1_000).open();
        backfill.log.health().watch(() -> {});
        long laterMs = backfill.nowMs + 60_000;
        for (int round = 0; round < 3; round++) {
            backfill.log.updateHighWatermark(backfill.append("old"));
            backfill.log.retention().apply(laterMs);
            assertThat(backfill.log.logStartOffset()).isZero();
        }

        backfill.log.retention().apply(laterMs);

        assertThat(backfill.log.logStartOffset()).isEqualTo(2);
    }

    private void fillDuring(String work, int point) {
        writeSegment(3, 1);
        writeSegment(3, 1);
        bed.flush();
        if (work.equals("compaction")) {
            bed.log.updateHighWatermark(6);
            var compactor = bed.log.compactor();
            CompactionTask task =
                    compactor.begin(compactor.due(bed.nowMs).orElseThrow(), bed.tools(1 << 20), bed.nowMs);
            CompactionTask.Step swap = task.next();
            fillAfter(point);
            compactor.take(task, swap, bed.nowMs);
            assertThat(bed.readAll(0)).containsKey(5L);
        } else {
            boolean isCut = work.equals("cut");
            CutTask task = bed.log
                    .cuts()
                    .begin(isCut ? 1 : 0, isCut ? CutFile.Reason.DIVERGED : CutFile.Reason.REPAIR, bed.nowMs);
            task.run(bed.disk);
            fillAfter(point);
            bed.log.cuts().finish(task, bed.nowMs);
            bed.log.cuts().complete();
            assertThat(bed.log.cuts().files()).hasSize(2);
            assertThat(bed.readAll(0)).hasSize(isCut ? 1 : 0);
        }
    }

    private void fillAfter(int operations) {
        SimulatedDisk disk = bed.simulatedDisk();
        long last = disk.operations() + 1 + operations;
        disk.inject((operation, path) -> {
            if (disk.operations() == last) {
                disk.fillUp();
                disk.heal();
            }
            return Optional.empty();
        });
    }

    private void writeSegment(int records, int keys) {
        bed.simulatedDisk().limitSpace(Long.MAX_VALUE);
        IntStream.range(0, records).forEach(i -> bed.append(bed.keyed("key " + i % keys, VALUE)));
        bed.log.roll(bed.nowMs);
    }

    private void leaveOnlyTheLastBytes() {
        bed.simulatedDisk().setVolumeSize(VOLUME_BYTES);
        bed.simulatedDisk().leaveRoomFor(LAST_BYTES);
        bed.nowMs += 60_000;
    }
}
