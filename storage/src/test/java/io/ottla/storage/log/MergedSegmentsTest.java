package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.log.read.ColdRead;
import io.ottla.storage.segment.SegmentFileName;
import io.ottla.storage.segment.SegmentFileName.Kind;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A compacted log has no list of segments, as with a single replica. It had segments at 0, 2, 4 and 6. */
class MergedSegmentsTest {
    private final LogTestBed bed =
            LogTestBed.simulated(1).with("cleanup.policy", "compact").open();

    /** Kafka serves the merged segment whole, so no record of it may count as damaged. */
    @ParameterizedTest
    @CsvSource({"true, 1", "false, 1", "true, -1"})
    void oldSegmentsWithinAMergedOneAreSetAside(boolean isStopped, int stepMs) throws IOException {
        write(stepMs, "a", "b", "c", "d", "c", "e");
        Map<String, ByteBuffer> earlier = new TreeMap<>();
        for (String name : bed.names()) {
            earlier.put(
                    name, AtomicFile.read(bed.disk, bed.folder.resolve(name)).orElseThrow());
        }
        bed.compact();
        Map<Long, String> compacted = bed.readAll(0);
        bed.restart();
        earlier.keySet().removeAll(bed.names());
        for (String name : earlier.keySet()) {
            AtomicFile.replace(bed.disk, bed.folder.resolve(name), earlier.get(name));
        }

        bed.open(0, 6, isStopped);

        ColdRead read = bed.log.coldReads().scrub(0, 10_000);
        read.run();
        assertThat(read.damage()).isEmpty();
        assertThat(bed.readAll(0)).isEqualTo(compacted);
        assertThat(bed.names())
                .filteredOn(name -> name.contains(CutRecords.MARK))
                .hasSize(2);
    }

    @Test
    void aFlippedOffsetSetsNothingAside() throws IOException {
        write(1, "a", "b", "c", "d", "e", "f");
        bed.with("segment.bytes", 150).log.configure(bed.config());
        bed.compact();
        bed.restart();
        int batchBytes = bed.keyed("a", "a").build().remaining();
        // The offset 1 becomes 5.
        bed.simulatedDisk()
                .flipBit(bed.folder.resolve(SegmentFileName.of(0, Kind.LOG)), Byte.SIZE * (batchBytes + 7L) + 2);

        assertThat(bed.open(0, 6, true).log.segmentCount()).isEqualTo(4);
    }

    private void write(int stepMs, String... keys) {
        for (String key : keys) {
            bed.nowMs += stepMs;
            bed.append(bed.keyed(key, key));
            if (bed.log.logEndOffset() % 2 == 0) {
                bed.log.roll(bed.nowMs);
            }
        }
    }
}
