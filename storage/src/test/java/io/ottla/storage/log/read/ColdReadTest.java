package io.ottla.storage.log.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.log.LogTestBed;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests which offsets need a {@link ColdRead} before the log's thread reads them. A cold read brings records into the
 * page cache, so that this thread does not wait for the disk.
 */
class ColdReadTest {
    private static final String VALUE = "x".repeat(1000);

    private final LogTestBed bed =
            LogTestBed.simulated(1).with("segment.bytes", 20_000).with("index.interval.bytes", 2_000);

    private LogTestBed filled(int batches) {
        bed.open();
        for (int i = 0; i < batches; i++) {
            bed.append(VALUE);
        }
        return bed;
    }

    private Optional<ColdRead> cold(long offset) {
        return bed.log.coldReads().before(offset, 1_000, ColdRead.Check.RECORDS);
    }

    @Test
    void recordsThatWereJustWrittenNeedNoColdRead() {
        filled(50);

        assertThat(cold(0)).isEmpty();
        assertThat(cold(49)).isEmpty();
    }

    @Test
    void afterARestartAllRecordsNeedAColdRead() {
        filled(50).restart();
        bed.append(VALUE);

        assertThat(cold(0)).isPresent();
        assertThat(cold(49)).isPresent();
        assertThat(cold(50)).isEmpty();
    }

    @Test
    void offsetsWithoutRecordsNeedNoColdRead() {
        filled(50).restart();
        bed.log.updateHighWatermark(50);
        bed.log.advanceLogStartOffset(5);

        assertThat(cold(4)).isEmpty();
        assertThat(cold(50)).isEmpty();
        assertThat(cold(51)).isEmpty();
    }

    @Test
    void recordsThatWereReadNeedNoOtherColdRead() {
        filled(50).restart();

        end(cold(3).orElseThrow());

        assertThat(cold(2)).isPresent();
        assertThat(cold(3)).isEmpty();
        assertThat(cold(4)).isPresent();
    }

    /** Reading ahead covers the next eight reads. Here, each read is one batch. */
    @Test
    void readsAheadForAClientThatKeepsReading() {
        filled(50).restart();
        end(cold(3).orElseThrow());

        end(bed.log.coldReads().ahead(3, 1_000, ColdRead.Check.RECORDS).orElseThrow());

        assertThat(bed.log.coldReads().ahead(3, 1_000, ColdRead.Check.RECORDS)).isEmpty();
        assertThat(cold(4)).isEmpty();
        assertThat(cold(11)).isEmpty();
        assertThat(cold(12)).isPresent();
        assertThat(bed.log.coldReads().ahead(4, 1_000, ColdRead.Check.RECORDS)).isPresent();
    }

    @Test
    void deletedRecordsAreNotReadAhead() {
        filled(50).restart();
        end(cold(3).orElseThrow());
        bed.log.updateHighWatermark(50);
        bed.log.advanceLogStartOffset(40);

        assertThat(bed.log.coldReads().ahead(3, 1_000, ColdRead.Check.RECORDS)).isEmpty();
    }

    private void end(ColdRead read) {
        read.run();
        bed.log.coldReads().ended(read);
    }

    @Test
    void readsToTheEndOfASegment() {
        filled(50).restart();
        long secondSegment =
                bed.log.read(18, 1, AtLeast.ONE_BATCH, 50) instanceof LogSlice slice ? slice.segmentBaseOffset() : -1;

        ColdRead read = cold(secondSegment - 2).orElseThrow();
        read.run();

        assertThat(read.toOffset()).isEqualTo(secondSegment);
    }

    @Test
    void ignoresASegmentThatWasDeletedMeanwhile() {
        filled(50).restart();
        ColdRead read = cold(0).orElseThrow();

        bed.log.truncateFullyAndStartAt(100, bed.nowMs);
        read.run();
        bed.log.coldReads().ended(read);

        assertThat(read.toOffset()).isEqualTo(read.fromOffset());
    }

    @Test
    void allowsReadsUpToADamagedBatchAndAfterIt() throws IOException {
        filled(10).restart();
        int batchBytes = bed.batch(VALUE).remaining();
        bed.simulatedDisk().flipBit(bed.folder.resolve("00000000000000000000.log"), 8L * (5 * batchBytes + 500));

        assertThat(goodBytes(4)).isEqualTo(batchBytes);
        assertThat(goodBytes(5)).isZero();
        assertThat(goodBytes(6)).isEqualTo(3 * batchBytes);
    }

    /** If a file is replaced during a read, the read may find damage where there is none. */
    @Test
    void ignoresDamageInFilesThatWereReplacedMeanwhile() throws IOException {
        filled(50).restart();
        ColdRead read = cold(0).orElseThrow();
        bed.simulatedDisk().flipBit(bed.folder.resolve("00000000000000000000.log"), 8L * 500);
        read.run();
        bed.simulatedDisk().flipBit(bed.folder.resolve("00000000000000000000.log"), 8L * 500);
        assertThat(read.goodBytes()).isZero();

        bed.log.truncateTo(40, bed.nowMs);

        assertThat(bed.log.coldReads().ended(read)).isEqualTo(1_000);
    }

    /** The CRC of a batch does not cover its base offset. Only the offsets of the other batches reveal the damage. */
    @Test
    void detectsADamagedBaseOffset() throws IOException {
        filled(10).restart();
        int batchBytes = bed.batch(VALUE).remaining();
        bed.simulatedDisk().flipBit(bed.folder.resolve("00000000000000000000.log"), 8L * (5 * batchBytes + 7) + 1);

        assertThat(goodBytes(5)).isZero();
        assertThat(goodBytes(7)).isEqualTo(3 * batchBytes);
    }

    private int goodBytes(long offset) {
        ColdRead read = bed.log
                .coldReads()
                .before(offset, 3 * bed.batch(VALUE).remaining(), ColdRead.Check.RECORDS)
                .orElseThrow();
        read.run();
        return bed.log.coldReads().ended(read);
    }

    @Test
    void readsTheActiveSegment() {
        filled(10).restart();
        bed.append(VALUE);
        bed.append(VALUE);

        end(cold(9).orElseThrow());

        assertThat(cold(9)).isEmpty();
    }
}
