package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.ottla.storage.checkpoint.SealedText;
import io.ottla.storage.compaction.DirtyRange;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.sim.SimulatedCrash;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.log.cut.CutTask;
import io.ottla.storage.log.state.OwnFiles;
import io.ottla.storage.segment.SegmentFileName;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A list that is kept as a file of changes shows the same losses as a plain one, and no others. */
@Tag("full")
class LongSegmentListTest {
    private static final int SEGMENTS = 270;
    private static final String CHANGES = OwnFiles.LIST + "-changes";

    enum Removal {
        RETENTION,
        COMPACTION,
        TRUNCATION,
        CUT
    }

    @ParameterizedTest
    @EnumSource
    void aRemovalLeavesNoDamageAtAnyMoment(Removal removal) throws IOException {
        SimulatedDisk stored = longLog().simulatedDisk();
        boolean hasCrashed = true;
        for (int step = 1; hasCrashed; step++) {
            LogTestBed bed = resumed(stored);
            SimulatedDisk disk = bed.simulatedDisk();
            disk.crashIn(disk.operations() + step);
            // Compaction catches a crash.
            hasCrashed =
                    catchThrowableOfType(SimulatedCrash.class, () -> remove(removal, bed)) != null || disk.isDead();

            assertThat(damageOn(disk.afterPowerLoss(), bed)).as("step %d", step).isEmpty();
            assertThat(damageOn(without(100, disk.afterKill(), bed), bed))
                    .as("step %d", step)
                    .containsExactly(new OffsetRange(100, 101));
        }
    }

    @Test
    void segmentsThatFollowATruncationOrAFullDiskAreListed() throws IOException {
        LogTestBed bed = resumed(longLog().simulatedDisk());
        bed.simulatedDisk().fillUp();
        remove(Removal.RETENTION, bed);
        bed.simulatedDisk().limitSpace(Long.MAX_VALUE);
        addSegments(2, bed);
        remove(Removal.TRUNCATION, bed);
        addSegments(3, bed);

        assertThat(damageOn(without(SEGMENTS, bed.simulatedDisk().afterKill(), bed), bed))
                .containsExactly(new OffsetRange(SEGMENTS, SEGMENTS + 1));
    }

    /** Release 1.1.0 takes the first two words of each line as numbers, and as a size unless "aborted" follows. */
    @Test
    void anOlderReleaseFindsNoSegmentsAfterAKillAndAllAfterAStop() throws IOException {
        LogTestBed bed = resumed(longLog().simulatedDisk());
        assertThat(linesOfList(bed)).singleElement().asString().matches("-1 -?\\d+ \\d+ aborted");

        bed.log.closing().close();

        assertThat(linesOfList(bed)).hasSize(SEGMENTS + 1).allMatch(line -> line.matches("\\d+ \\d+"));
        assertThat(bed.names()).doesNotContain(CHANGES);
    }

    private static List<String> linesOfList(LogTestBed bed) throws IOException {
        return AtomicFile.read(bed.disk, bed.folder.resolve(OwnFiles.LIST))
                .flatMap(SealedText::parse)
                .orElseThrow()
                .stream()
                .map(words -> String.join(" ", words))
                .toList();
    }

    private static LogTestBed longLog() {
        LogTestBed bed = LogTestBed.simulated(1).open();
        addSegments(SEGMENTS, bed);
        bed.log.closing().close();
        return bed;
    }

    private static LogTestBed resumed(SimulatedDisk stored) {
        LogTestBed bed = new LogTestBed(stored.afterKill(), LogTestBed.LOG_DIR)
                .with("cleanup.policy", "compact")
                .with("min.cleanable.dirty.ratio", 0)
                .open(0, SEGMENTS, true);
        bed.log.health().watch(() -> {});
        addSegments(1, bed);
        bed.log.updateHighWatermark(3);
        assertThat(bed.names()).contains(CHANGES);
        return bed;
    }

    private static void addSegments(int count, LogTestBed bed) {
        for (int i = 0; i < count; i++) {
            bed.log.roll(bed.nowMs);
            bed.append(bed.keyed("key", "value"));
        }
        bed.flush();
    }

    private static void remove(Removal removal, LogTestBed bed) {
        switch (removal) {
            case RETENTION -> {
                bed.log.advanceLogStartOffset(2);
                bed.log.retention().apply(bed.nowMs);
            }
            case COMPACTION -> {
                DirtyRange range = bed.log.compactor().due(bed.nowMs).orElseThrow();
                bed.run(bed.log.compactor().begin(range, bed.tools(1 << 10), bed.nowMs));
            }
            case TRUNCATION -> bed.log.truncateTo(SEGMENTS - 1, bed.nowMs);
            case CUT -> {
                CutTask task = bed.log.cuts().begin(SEGMENTS - 1, CutFile.Reason.DIVERGED, bed.nowMs);
                task.run(bed.disk);
                bed.log.cuts().finish(task, bed.nowMs);
            }
        }
        bed.log.write();
    }

    private static Disk without(long baseOffset, Disk disk, LogTestBed bed) throws IOException {
        for (SegmentFileName.Kind kind : SegmentFileName.Kind.values()) {
            disk.delete(bed.folder.resolve(SegmentFileName.of(baseOffset, kind)));
        }
        return disk;
    }

    private static List<OffsetRange> damageOn(Disk disk, LogTestBed bed) {
        bed.disk = disk;
        return bed.recoverReplica(bed.log.recoveryPoint(), false).health().damage();
    }
}
