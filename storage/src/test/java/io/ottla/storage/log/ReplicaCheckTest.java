package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.log.read.ColdRead;
import io.ottla.storage.producer.AppendOrigin;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the check of a replica's batches, which includes the fields that the CRC omits. Each batch has one record. */
class ReplicaCheckTest {
    private final LogTestBed bed =
            LogTestBed.simulated(1).with("index.interval.bytes", 100).open();
    private final int batchBytes = bed.batch("v").remaining();

    private void copy(int... epochs) {
        for (int epoch : epochs) {
            bed.stage(bed.replicated(bed.log.logEndOffset(), epoch, "v"), AppendOrigin.REPLICATION);
            bed.log.write();
        }
    }

    private void flip(int offset, int bit) throws IOException {
        bed.simulatedDisk().flipBit(bed.folder.resolve("00000000000000000000.log"), 8L * offset * batchBytes + bit);
    }

    private Optional<OffsetRange> check(long offset) {
        ColdRead read = bed.log.coldReads().scrub(offset, 10_000);
        read.run();
        return read.damage().flatMap(bed.log.coldReads()::rangeOf);
    }

    /** The batches 2, 4 and 6 have index entries. */
    @ParameterizedTest
    @ValueSource(ints = {0, 3, 4, 6})
    void eachBitOfOffsetLengthAndEpochIsChecked(int offset) throws IOException {
        copy(5, 5, 5, 5, 5, 5, 5);
        bed.restart();
        for (int bit = 0; bit < 8 * 17; bit++) {
            flip(offset, bit);
            assertThat(check(0)).as("bit %d from the start", bit).contains(new OffsetRange(offset, offset + 1L));
            assertThat(check(offset)).as("bit %d", bit).contains(new OffsetRange(offset, offset + 1L));
            flip(offset, bit);
        }
    }

    @Test
    void epochsThatBeginAgainAreNoDamage() {
        copy(0, 0, 7, 7, 1, 1);
        for (int offset = 0; offset < 6; offset++) {
            assertThat(check(offset)).isEmpty();
        }
    }

    @Test
    void anEpochThatHasFallenIsNotBlamedOnTheBatchBeforeIt() throws IOException {
        copy(5, 5, 5);
        bed.restart();
        flip(1, 8 * 15 + 2);
        bed.disk = bed.simulatedDisk().afterKill();
        bed.open(0, 0, false);

        assertThat(bed.log.health().damage()).noneMatch(range -> range.contains(0));
        assertThat(check(0)).contains(new OffsetRange(1, 2));
    }

    @Test
    void aDamagedEpochDoesNotHideLaterOnesAfterAKill() throws IOException {
        copy(1, 1, 1, 2);
        flip(1, 8 * 13);
        bed.disk = bed.simulatedDisk().afterKill();
        bed.open(0, 0, false);
        assertThat(bed.log.epochs().latest()).hasValue(2);
    }
}
