package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.DiskFullException;
import io.ottla.storage.disk.sim.SimulatedCrash;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.disk.sim.SimulatedDisk.Operation;
import io.ottla.storage.log.cut.CutTask;
import io.ottla.storage.log.recovery.DroppedPages;
import io.ottla.storage.log.recovery.ExpectedLog;
import io.ottla.storage.log.recovery.ExpectedLog.Kept;
import io.ottla.storage.log.recovery.LogRecovery;
import io.ottla.storage.log.recovery.RecoveryRequest;
import io.ottla.storage.producer.ProducerSettings;
import io.ottla.storage.segment.SegmentFileName;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Segments that a log removes on purpose never count as lost, at whichever disk operation the broker ends. */
class SegmentListTest {
    enum Removal {
        RETENTION,
        COMPACTION,
        TRUNCATION,
        CUT,
        RESTART
    }

    @ParameterizedTest
    @EnumSource
    void aCrashInARemovalLeavesNoDamage(Removal removal) {
        boolean hasCrashed = true;
        for (int step = 1; hasCrashed; step++) {
            LogTestBed bed = withFourSegments(step);
            SimulatedDisk disk = bed.simulatedDisk();
            disk.crashIn(disk.operations() + step);
            hasCrashed = crashes(removal, bed);
            for (int outcome = 0; outcome < 10; outcome++) {
                bed.disk = outcome == 0 ? disk.afterKill() : disk.afterPowerLoss();

                assertThat(damageOf(bed)).as("step %d", step).isEmpty();
            }
        }
    }

    /** Without room for the name {@code .deleted}, a file is deleted at once. */
    @ParameterizedTest
    @EnumSource(names = {"RETENTION", "COMPACTION"})
    void aCrashInARemovalOnAFullDiskLeavesNoDamage(Removal removal) {
        boolean hasCrashed = true;
        for (int step = 1; hasCrashed; step++) {
            LogTestBed bed = withFourSegments(step);
            SimulatedDisk disk = bed.simulatedDisk();
            disk.inject((operation, path) ->
                    operation == Operation.RENAME && path.toString().endsWith(".log")
                            ? Optional.of(new DiskFullException("No space left on device", null))
                            : Optional.empty());
            disk.crashIn(disk.operations() + step);
            hasCrashed = crashes(removal, bed);
            for (int outcome = 0; outcome < 10; outcome++) {
                bed.disk = disk.afterPowerLoss();

                assertThat(damageOf(bed)).as("step %d", step).isEmpty();
            }
        }
    }

    /** A replica that missed the loss of its first segment would lead with a later start, which all others follow. */
    @ParameterizedTest
    @CsvSource({"COMPACTION, 0", "TRUNCATION, 0", "RETENTION, 2"})
    void aSegmentThatIsLostAfterAKillInARemovalIsMissed(Removal removal, long lost) throws IOException {
        boolean hasCrashed = true;
        for (int step = 1; hasCrashed; step++) {
            LogTestBed bed = withFourSegments(1);
            SimulatedDisk disk = bed.simulatedDisk();
            disk.crashIn(disk.operations() + step);
            hasCrashed = crashes(removal, bed);
            bed.disk = disk.afterKill();
            lose(lost, bed);

            assertThat(damageOf(bed)).as("step %d", step).anyMatch(range -> range.contains(lost));
        }
    }

    @ParameterizedTest
    @CsvSource({"COMPACTION, 0", "TRUNCATION, 0", "RETENTION, 2"})
    void aFirstSegmentThatIsLostAfterAPowerFailureIsMissed(Removal removal, long lost) throws IOException {
        for (int seed = 0; seed < 20; seed++) {
            LogTestBed bed = withFourSegments(seed);
            crashes(removal, bed);
            bed.disk.forceDirectory(bed.folder);
            bed.disk = bed.simulatedDisk().afterPowerLoss();
            lose(lost, bed);

            assertThat(damageOf(bed)).as("seed %d", seed).anyMatch(range -> range.contains(lost));
        }
    }

    @Test
    void aFirstSegmentThatIsLostAfterRetentionOnAFullDiskIsMissed() throws IOException {
        LogTestBed bed = withFourSegments(1);
        bed.simulatedDisk().leaveRoomFor(0);
        bed.log.advanceLogStartOffset(2);
        bed.log.retention().apply(bed.nowMs);
        bed.disk = bed.simulatedDisk().afterKill();
        bed.simulatedDisk().leaveRoomFor(1_000_000);
        lose(2, bed);

        assertThat(damageOf(bed)).containsExactly(new OffsetRange(2, 3));
    }

    @Test
    void aFirstSegmentThatIsLostRightAfterTheFirstRollIsMissed() throws IOException {
        LogTestBed bed = LogTestBed.simulated(1).open();
        bed.log.health().watch(() -> {});
        bed.append(bed.keyed("key", "value"));
        bed.log.roll(bed.nowMs);
        bed.disk = bed.simulatedDisk().afterKill();
        lose(0, bed);

        assertThat(damageOf(bed)).containsExactly(new OffsetRange(0, 1));
    }

    @Test
    void aLossThatOnlyIndexFilesShowOutlivesAnInterruptedStart() throws IOException {
        boolean hasCrashed = true;
        for (int step = 1; hasCrashed; step++) {
            LogTestBed bed = withFourSegments(1);
            SimulatedDisk disk = bed.simulatedDisk().afterKill();
            bed.disk = disk;
            disk.delete(bed.folder.resolve(SegmentFileName.LIST));
            disk.delete(bed.folder.resolve(SegmentFileName.of(1, SegmentFileName.Kind.LOG)));
            disk.crashIn(disk.operations() + step);
            hasCrashed = catchThrowable(() -> damageOf(bed)) != null && disk.isDead();

            bed.disk = disk.afterKill();

            assertThat(damageOf(bed)).as("step %d", step).containsExactly(new OffsetRange(1, 2));
        }
    }

    @Test
    void aListThatAStartHasReplacedSurvivesTheNextPowerFailure() throws IOException {
        for (int seed = 0; seed < 5; seed++) {
            LogTestBed bed = withFourSegments(seed);
            bed.disk = bed.simulatedDisk().afterKill();
            AtomicFile.replace(bed.disk, bed.folder.resolve(SegmentFileName.LIST), ByteBuffer.allocate(0));
            assertThat(damageOf(bed)).isEmpty();

            bed.disk = bed.simulatedDisk().afterPowerLoss();
            lose(1, bed);

            assertThat(damageOf(bed)).as("seed %d", seed).containsExactly(new OffsetRange(1, 2));
        }
    }

    @Test
    void aCompactedSegmentIsListed() throws IOException {
        LogTestBed bed = withFourSegments(1);
        bed.compact();
        bed.disk = bed.simulatedDisk().afterKill();
        bed.disk.delete(bed.folder.resolve(SegmentFileName.of(0, SegmentFileName.Kind.LOG)));

        assertThat(damageOf(bed)).containsExactly(new OffsetRange(0, 3));
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 2})
    void indexFilesShowALostSegmentWithoutTheList(long lost) throws IOException {
        LogTestBed bed = withFourSegments(1);
        bed.disk = bed.simulatedDisk().afterKill();
        bed.disk.delete(bed.folder.resolve(SegmentFileName.LIST));
        bed.disk.delete(bed.folder.resolve(SegmentFileName.of(lost, SegmentFileName.Kind.LOG)));

        assertThat(damageOf(bed)).containsExactly(new OffsetRange(lost, lost + 1));
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 2})
    void theSegmentOfAnInterruptedCutIsMissed(long lost) throws IOException {
        for (int step = 1; ; step++) {
            LogTestBed bed = withThreeSegmentsOfTwoRecords();
            SimulatedDisk disk = bed.simulatedDisk();
            disk.crashIn(disk.operations() + step);
            assertThatThrownBy(() -> cutAt(lost + 1, bed)).isInstanceOf(SimulatedCrash.class);
            bed.disk = disk.afterKill();
            if (!bed.names().contains(SegmentFileName.of(lost + 2, SegmentFileName.Kind.LOG))) {
                return;
            }
            lose(lost, bed);

            assertThat(damageOf(bed)).as("step %d", step).containsExactly(new OffsetRange(lost, lost + 2));
        }
    }

    @Test
    void aSegmentThatIsLostRightAfterItWasClosedIsMissed() throws IOException {
        LogTestBed bed = withFourSegments(1);
        bed.log.roll(bed.nowMs);
        bed.disk = bed.simulatedDisk().afterKill();
        lose(3, bed);

        assertThat(damageOf(bed)).containsExactly(new OffsetRange(3, 4));
    }

    /** The ledger gets the damage only when all logs are open. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLostFirstSegmentIsMissedAgainAfterAnInterruptedStart(boolean isFromKafka) throws IOException {
        Set<Kept> kept = isFromKafka ? Set.of() : Set.of(Kept.SEGMENT_LIST);
        LogTestBed bed = withFourSegments(1);
        bed.disk = bed.simulatedDisk().afterKill();
        bed.disk.delete(bed.folder.resolve(SegmentFileName.LIST));
        lose(0, bed);
        assertThat(damageOf(bed, Set.of(Kept.LOG_START))).containsExactly(new OffsetRange(0, 1));

        bed.disk = bed.simulatedDisk().afterPowerLoss();
        assertThat(damageOf(bed, kept)).containsExactly(new OffsetRange(0, 1));
    }

    @Test
    void aTieredLogMissesItsFirstSegmentWhereverAStartEnds() throws IOException {
        boolean hasCrashed = true;
        for (int step = 1; hasCrashed; step++) {
            LogTestBed bed =
                    withFourSegments(1).with("cleanup.policy", "delete").with("remote.storage.enable", "true");
            bed.disk = bed.simulatedDisk().afterKill();
            lose(0, bed);
            bed.simulatedDisk().crashIn(bed.simulatedDisk().operations() + step);
            hasCrashed = catchThrowableOfType(SimulatedCrash.class, () -> damageOf(bed)) != null;
            bed.disk = bed.simulatedDisk().afterKill();

            assertThat(damageOf(bed)).as("step %d", step).containsExactly(new OffsetRange(0, 1));
        }
    }

    private static void cutAt(long offset, LogTestBed bed) {
        CutTask task = bed.log.cuts().begin(offset, CutFile.Reason.DIVERGED, bed.nowMs);
        task.run(bed.disk);
        bed.log.cuts().finish(task, bed.nowMs);
        bed.log.cuts().complete();
    }

    private static LogTestBed withThreeSegmentsOfTwoRecords() {
        LogTestBed bed = LogTestBed.simulated(1).open();
        bed.log.health().watch(() -> {});
        for (int i = 0; i < 3; i++) {
            bed.log.roll(bed.nowMs);
            bed.append(bed.keyed("key", "value"));
            bed.append(bed.keyed("key", "value"));
        }
        bed.log.flushes().flushAll();
        return bed;
    }

    private static void lose(long baseOffset, LogTestBed bed) throws IOException {
        for (String name : bed.names()) {
            if (name.startsWith("%020d".formatted(baseOffset))) {
                bed.disk.delete(bed.folder.resolve(name));
            }
        }
    }

    private static LogTestBed withFourSegments(long seed) {
        LogTestBed bed =
                LogTestBed.simulated(seed).with("cleanup.policy", "compact").open();
        bed.log.health().watch(() -> {});
        for (int i = 0; i < 4; i++) {
            bed.log.roll(bed.nowMs);
            bed.append(bed.keyed("key", "value"));
        }
        bed.log.updateHighWatermark(4);
        bed.log.flushes().flushAll();
        return bed;
    }

    private static boolean crashes(Removal removal, LogTestBed bed) {
        try {
            switch (removal) {
                case RETENTION -> {
                    bed.log.advanceLogStartOffset(2);
                    bed.log.retention().apply(bed.nowMs);
                }
                case COMPACTION -> bed.compact();
                case TRUNCATION -> bed.log.truncateTo(1, bed.nowMs);
                case CUT -> cutAt(2, bed);
                case RESTART -> bed.log.truncateFullyAndStartAt(9, bed.nowMs);
            }
            bed.log.write();
            // Compaction catches a crash, but the dead disk throws again.
            assertThat(bed.names()).filteredOn(name -> name.endsWith(".log")).hasSizeLessThan(4);
            return false;
        } catch (SimulatedCrash crash) {
            return true;
        }
    }

    private static List<OffsetRange> damageOf(LogTestBed bed) {
        return damageOf(bed, Set.of(Kept.SEGMENT_LIST));
    }

    private static List<OffsetRange> damageOf(LogTestBed bed, Set<Kept> kept) {
        LogCheckpoint checkpoint = LogCheckpoint.NONE.withRecoveryPoint(4);
        RecoveryRequest request = new RecoveryRequest(
                LogTestBed.PARTITION,
                bed.folder,
                bed.config(),
                ProducerSettings.DEFAULTS,
                checkpoint,
                false,
                bed.nowMs,
                DroppedPages.NONE);
        ExpectedLog expected = new ExpectedLog(LogCondition.SOUND, 0, 0, kept);
        return LogRecovery.recover(bed.disk, request, Optional.of(expected))
                .health()
                .damage();
    }
}
