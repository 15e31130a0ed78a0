package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.log.state.RecoveredLog;
import io.ottla.storage.segment.SegmentFileName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests a long list of segments with its file of changes, as a kill of release 1.2.0 has left them. The sample has only
 * these two files, and the test writes the same segments again. {@link #main} made it, and it is never made anew.
 */
class StoredSegmentListTest {
    private static final int START_OFFSET = 2;
    private static final int END_OFFSET = 262;

    /** Writes a sample to the given file. */
    public static void main(String[] arguments) throws IOException {
        LogTestBed bed = LogTestBed.simulated(1).open();
        bed.log.health().watch(() -> {});
        fill(bed);
        SampleFiles.pack(bed.disk, List.of(bed.folder), SegmentFileName.LIST, Path.of(arguments[0]));
    }

    /** Writes a segment for each offset, and removes some at both ends. */
    private static void fill(LogTestBed bed) {
        for (int offset = 0; offset < END_OFFSET + 2; offset++) {
            bed.log.roll(bed.nowMs);
            bed.append(bed.keyed("key", "value"));
        }
        bed.log.updateHighWatermark(START_OFFSET);
        bed.log.advanceLogStartOffset(START_OFFSET);
        bed.log.retention().apply(bed.nowMs);
        bed.log.truncateTo(END_OFFSET, bed.nowMs);
        bed.log.write();
        bed.flush();
    }

    @Test
    void aLostSegmentIsDamageAndARemovedOneIsNot() throws IOException {
        // A log without other replicas writes no list of its own.
        LogTestBed bed = LogTestBed.simulated(1).open();
        fill(bed);
        bed.disk = bed.simulatedDisk().afterKill();
        SampleFiles.unpack("segment-list-1.2.0.zip", bed.disk);
        for (SegmentFileName.Kind kind : SegmentFileName.Kind.values()) {
            bed.disk.delete(bed.folder.resolve(SegmentFileName.of(100, kind)));
            bed.disk.delete(bed.folder.resolve(SegmentFileName.of(259, kind)));
        }

        // In a compacted log, only the list tells a loss from a gap.
        RecoveredLog found = bed.with("cleanup.policy", "compact").recoverReplica(END_OFFSET, false);

        assertThat(found.health().damage()).containsExactly(new OffsetRange(100, 101), new OffsetRange(259, 260));
    }
}
