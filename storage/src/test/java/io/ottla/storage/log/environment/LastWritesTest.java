package io.ottla.storage.log.environment;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.log.LogTestBed;
import io.ottla.storage.segment.LogSegment;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Readers that read along get the last write from memory. */
class LastWritesTest {
    private final LogTestBed bed = LogTestBed.simulated(1).open();
    private int fileReads;

    @BeforeEach
    void readAlong() {
        bed.latestExpiryMs.set(bed.nowMs);
        bed.append("first");
        bed.readAll(0);
        bed.simulatedDisk().inject((operation, path) -> {
            fileReads += operation == SimulatedDisk.Operation.READ ? 1 : 0;
            return Optional.empty();
        });
    }

    private boolean isReadFromMemory(long offset, String value) {
        int before = fileReads;
        assertThat(bed.readAll(offset)).isEqualTo(Map.of(offset, value));
        return fileReads == before;
    }

    @Test
    void allReadersOfASmallWriteReadNoFile() {
        for (int batch = 0; batch < 1_000; batch++) {
            String value = "x".repeat(batch);
            long offset = bed.append(value);
            assertThat(isReadFromMemory(offset, value)).isTrue();
            assertThat(isReadFromMemory(offset, value)).isTrue();
        }
    }

    @Test
    void aLargeWriteIsNotKept() {
        String value = "x".repeat(LastWrites.WRITE_BYTES_MAX);

        assertThat(isReadFromMemory(bed.append(value), value)).isFalse();
    }

    @Test
    void aLogWithoutReadersKeepsNothing() {
        bed.append("a");

        assertThat(isReadFromMemory(bed.append("b"), "b")).isFalse();
    }

    @Test
    void aLateReaderReadsTheFile() {
        long offset = bed.append("a");
        bed.latestExpiryMs.addAndGet(LastWrites.KEPT_MS + 1);

        assertThat(isReadFromMemory(offset, "a")).isFalse();
    }

    @Test
    void aLogUnderSuspicionIsReadFromTheFile() {
        long offset = bed.append("a");
        bed.log.coldReads().distrust();

        assertThat(isReadFromMemory(offset, "a")).isFalse();
    }

    @Test
    void truncatedBytesAreNotSentInPlaceOfNewOnes() {
        long offset = bed.append("old");
        bed.log.truncateTo(offset, bed.nowMs);
        bed.append("new");

        assertThat(bed.readAll(offset)).isEqualTo(Map.of(offset, "new"));
    }

    @Test
    void theSamePositionInAnotherSegmentIsReadFromItsFile() {
        bed.log.roll(bed.nowMs);
        bed.append("other");

        assertThat(bed.readAll(0)).isEqualTo(Map.of(0L, "first", 1L, "other"));
    }

    @Test
    void theOldestCopiesMakeRoom() {
        LastWrites writes = new LastWrites(() -> 0);
        LogSegment segment = LogSegment.withoutFiles(bed.files, bed.folder, 0, 0, 0);
        LastWrites.Copy copy = new LastWrites.Copy(0, new byte[LastWrites.KEPT_BYTES_MAX / 2]);
        LastWrites.Write first = writes.keep(segment, copy);
        LastWrites.Write second = writes.keep(segment, copy);

        writes.keep(segment, copy);

        assertThat(writes.covering(first, segment, 0, 1)).isNull();
        assertThat(writes.covering(second, segment, 0, 1)).isSameAs(copy);
    }
}
