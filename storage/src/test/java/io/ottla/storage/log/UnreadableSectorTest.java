package io.ottla.storage.log;

import static io.ottla.storage.disk.sim.SimulatedDisk.BAD_SECTOR_BYTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.segment.CorruptLogException;
import io.ottla.wire.batch.BatchBuilder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A sector that the disk cannot read costs the batches that it touches, and the log learns of them. */
class UnreadableSectorTest {
    private static final long PRODUCER = 7;

    private final LogTestBed bed = LogTestBed.simulated(1).open();
    private final Path segment = bed.folder.resolve("00000000000000000000.log");

    /** The CRC of such a message cannot be computed. It must not count as 0, which zeros in a value would state. */
    @Test
    void aValueThatLooksLikeALegacyMessageDoesNotWidenTheDamage() throws IOException {
        bed.append("first");
        ByteBuffer value =
                ByteBuffer.allocate(3 * BAD_SECTOR_BYTES).putLong(0, 1_000_000).putInt(8, 4 * BAD_SECTOR_BYTES);
        bed.append(new BatchBuilder().append(bed.nowMs, null, value.array()));
        long endOfSecond = bed.log.sizeBytes();
        bed.append("x".repeat(2 * BAD_SECTOR_BYTES));
        bed.append("fourth");
        bed.append("fifth");
        bed.restart();

        bed.simulatedDisk().breakSector(segment, endOfSecond);

        assertThatThrownBy(() -> bed.readAll(1))
                .isInstanceOfSatisfying(
                        CorruptLogException.class,
                        failure -> assertThat(bed.log.coldReads().rangeOf(failure.damage()))
                                .contains(new OffsetRange(1, 3)));
    }

    /** Otherwise, the leader would refuse the producer's next batch as out of order. */
    @Test
    void aTruncationNotesTheBatchesThatItsProducersLack() throws IOException {
        bed.append(bed.builder("x".repeat(BAD_SECTOR_BYTES)).producer(PRODUCER, (short) 0, 0));
        bed.append(bed.builder("x".repeat(2 * BAD_SECTOR_BYTES)).producer(PRODUCER, (short) 0, 1));
        long endOfSecond = bed.log.sizeBytes();
        bed.append(bed.builder("x".repeat(2 * BAD_SECTOR_BYTES)).producer(PRODUCER, (short) 0, 2));
        bed.append("fourth");
        bed.append("fifth");
        bed.restart();
        bed.simulatedDisk().breakSector(segment, endOfSecond);

        bed.log.truncateTo(4, bed.nowMs);

        assertThat(bed.log.health().damage()).containsExactly(new OffsetRange(1, 3));
    }

    /** An unreadable time index reads as zeros, which would date the segment to 1970. */
    @Test
    void retentionKeepsASegmentWhileNoneOfItsFilesIsReadable() {
        bed.simulatedDisk().setTime(bed.nowMs);
        bed.with("retention.ms", 60_000).append("young");
        bed.log.roll(bed.nowMs);
        bed.restart().log.updateHighWatermark(1);
        refuseReads();

        bed.log.retention().apply(bed.nowMs);
        allowReads();

        assertThat(bed.readAll(0)).containsValue("young");
        assertThat(bed.offsetForTimestamp(bed.nowMs)).isPresent();
    }

    @Test
    void aStartCutsNothingOffWhileTheDiskRefusesAllReads() {
        String value = "x".repeat(10 * BAD_SECTOR_BYTES);
        bed.append(value);
        bed.log.closing().close();
        refuseReads();

        assertThatThrownBy(() -> bed.recover(0, 1, true)).isInstanceOf(StorageFailure.class);
        allowReads();

        assertThat(bed.open(0, 1, false).readAll(0)).containsValue(value);
    }

    /** The kernel must read a sector to change a part of it, so a write there would fail the log directory. */
    @Test
    void theFirstAppendLeavesASegmentThatEndsInABadSector() throws IOException {
        bed.append("x".repeat(2 * BAD_SECTOR_BYTES));
        long sizeBytes = bed.log.sizeBytes();
        bed.simulatedDisk().breakSector(segment, sizeBytes - 1);
        bed.restart();

        bed.append("second");

        assertThat(bed.disk.stat(segment).sizeBytes()).isEqualTo(sizeBytes);
        assertThat(bed.readAll(1)).containsValue("second");
    }

    private void refuseReads() {
        bed.simulatedDisk()
                .inject((operation, path) -> operation == SimulatedDisk.Operation.READ
                        ? Optional.of(new IOException("Input/output error"))
                        : Optional.empty());
    }

    private void allowReads() {
        bed.simulatedDisk().inject((operation, path) -> Optional.empty());
    }
}
