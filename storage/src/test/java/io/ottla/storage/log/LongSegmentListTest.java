package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.checkpoint.SealedText;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.segment.SegmentFileName;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The file of a long list grows by its changes, stays bounded, and ends in one piece. */
@Tag("full")
class LongSegmentListTest {
    private static final int SEGMENTS = 270;

    @Test
    void segmentsThatFollowATruncationOrAFullDiskAreListed() throws IOException {
        LogTestBed bed = resumed(longLog().simulatedDisk());
        bed.simulatedDisk().fillUp();
        bed.log.advanceLogStartOffset(2);
        bed.log.retention().apply(bed.nowMs);
        bed.simulatedDisk().limitSpace(Long.MAX_VALUE);
        addSegments(2, bed);
        bed.log.truncateTo(SEGMENTS - 1, bed.nowMs);
        addSegments(3, bed);

        assertThat(damageOn(without(SEGMENTS, bed.simulatedDisk().afterKill(), bed), bed))
                .containsExactly(new OffsetRange(SEGMENTS, SEGMENTS + 1));
    }

    @Test
    void theFileStaysBoundedWhileRetentionKeepsTheLogShort() throws IOException {
        LogTestBed bed = LogTestBed.simulated(1).open();
        bed.log.health().watch(() -> {});
        for (int offset = 0; offset < 1_000; offset++) {
            addSegments(1, bed);
            bed.log.updateHighWatermark(offset);
            bed.log.advanceLogStartOffset(offset);
            bed.log.retention().apply(bed.nowMs);
            bed.deletions.takeAll().forEach(deletion -> deletion.run(bed.disk));
        }

        assertThat(bed.disk.stat(bed.folder.resolve(SegmentFileName.LIST)).sizeBytes())
                .isLessThan(70_000);
        assertThat(damageOn(bed.simulatedDisk().afterPowerLoss(), bed)).isEmpty();
    }

    /** Releases 1.1.0 and 1.2.0 take the first two words of each line as numbers, and as a size unless "aborted" follows. */
    @Test
    void anEarlierReleaseFindsNoListAfterAKillAndAllSegmentsAfterAStop() throws IOException {
        LogTestBed bed = resumed(longLog().simulatedDisk());
        addSegments(1, bed);
        assertThat(asEarlierRelease(bed)).isEmpty();

        bed.log.closing().close();

        assertThat(asEarlierRelease(bed).orElseThrow())
                .map(words -> String.join(" ", words))
                .hasSize(SEGMENTS + 3)
                .allMatch(line -> line.matches("\\d+ \\d+|-2 0 aborted"));
    }

    private static Optional<List<List<String>>> asEarlierRelease(LogTestBed bed) throws IOException {
        return AtomicFile.read(bed.disk, bed.folder.resolve(SegmentFileName.LIST))
                .flatMap(SealedText::parse);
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
        return bed;
    }

    private static void addSegments(int count, LogTestBed bed) {
        for (int i = 0; i < count; i++) {
            bed.log.roll(bed.nowMs);
            bed.append(bed.keyed("key", "value"));
        }
        bed.flush();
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
