package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.log.read.AtLeast;
import io.ottla.storage.log.read.LogSlice;
import io.ottla.storage.segment.CorruptLogException;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A log that has readers finds its last batches without reading its files. */
class ReadAlongTest {
    private final LogTestBed bed = LogTestBed.simulated(1).open();
    private int fileReads;

    @BeforeEach
    void readTheFirstRecord() {
        bed.append("first");
        find(0);
    }

    private void find(long offset) {
        ((LogSlice) bed.log.read(offset, 1, AtLeast.ONE_BATCH, Long.MAX_VALUE)).release();
    }

    @Test
    void findingNewBatchesReadsNoFile() {
        bed.simulatedDisk().inject((operation, path) -> {
            fileReads += operation == SimulatedDisk.Operation.READ ? 1 : 0;
            return Optional.empty();
        });

        for (int batch = 0; batch < 100; batch++) {
            long offset = bed.append("a", "b");
            find(offset);
            find(offset + 1);
        }

        assertThat(fileReads).isZero();
    }

    @Test
    void eachOffsetLeadsToItsBatch() {
        bed.log.roll(bed.nowMs);
        find(0);
        for (int batch = 0; batch < 20; batch++) {
            bed.append("a".repeat(batch), "b");
        }

        for (long offset = 40; offset > 0; offset--) {
            long last = offset + offset % 2;
            assertThat(bed.read(offset, 1, Long.MAX_VALUE))
                    .extracting(record -> record.offset())
                    .containsExactly(last - 1, last);
        }
    }

    @Test
    void truncatedBatchesAreForgotten() {
        bed.append("a");
        bed.append("b");

        bed.log.truncateTo(1, bed.nowMs);
        bed.append("longer");
        bed.append("c");

        assertThat(bed.readAll(1)).isEqualTo(Map.of(1L, "longer", 2L, "c"));
    }

    /** Sending such a batch only closes the reader's connection, and the reader asks again. */
    @Test
    void aReaderThatKeepsAskingLearnsThatTheFileHasLostItsBatch() throws IOException {
        long sizeBefore = bed.log.sizeBytes();
        long offset = bed.append("a");
        try (DiskFile file = bed.disk.open(bed.folder.resolve("00000000000000000000.log"), Disk.Mode.WRITE)) {
            file.truncate(sizeBefore);
        }

        assertThatThrownBy(() -> {
                    for (int attempt = 0; attempt < 100; attempt++) {
                        find(offset);
                    }
                })
                .isInstanceOf(CorruptLogException.class);
    }
}
