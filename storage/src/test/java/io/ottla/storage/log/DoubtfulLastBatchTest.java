package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.log.recovery.ExpectedLog;
import io.ottla.storage.log.recovery.LogRecovery;
import io.ottla.storage.log.recovery.RecoveryRequest;
import io.ottla.storage.log.state.RecoveredLog;
import io.ottla.storage.producer.AppendOrigin;
import io.ottla.storage.producer.ProducerSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No later batch confirms the offset and the leader epoch of a replica's last one. */
class DoubtfulLastBatchTest {
    private static final int EPOCH = 3;
    private final LogTestBed bed = LogTestBed.simulated(1).open();

    @ParameterizedTest
    @CsvSource({"9, 3", "1, 67"})
    void aNumberThatIsTooHighEndsTheLog(long offset, int epoch) {
        RecoveredLog found = recoverWith(offset, epoch, 0);

        assertThat(found.logEndOffset()).isEqualTo(1);
        assertThat(found.health().trust()).isEqualTo(LogTrust.UNSURE);
        assertThat(bed.names()).anyMatch(name -> name.contains(CutRecords.MARK));
    }

    @Test
    void aGapBelowTheHighWatermarkStays() {
        assertThat(recoverWith(9, EPOCH, 10).logEndOffset()).isEqualTo(10);
    }

    @ParameterizedTest
    @CsvSource({"false, 2", "true, 0"})
    void aDamagedBatchDoesNotConfirmTheEpochBeforeIt(boolean isNextDamaged, long logEndOffset) throws IOException {
        write(1, 0);
        Path file = bed.folder.resolve("00000000000000000000.log");
        // Byte 14 is the third of the first batch's epoch.
        bed.simulatedDisk().flipBit(file, 8L * 14);
        if (isNextDamaged) {
            bed.simulatedDisk().flipBit(file, 8L * bed.disk.stat(file).sizeBytes() - 1);
        }

        RecoveredLog found = recover(0);

        assertThat(found.logEndOffset()).isEqualTo(logEndOffset);
        assertThat(found.epochs().latestEpoch().orElse(0)).isZero();
    }

    private RecoveredLog recoverWith(long lastOffset, int lastEpoch, long highWatermark) {
        write(lastOffset, lastEpoch);
        return recover(highWatermark);
    }

    private void write(long lastOffset, int lastEpoch) {
        bed.log.stage(bed.replicated(0, 0, "first"), AppendOrigin.REPLICATION, lastEpoch, bed.nowMs);
        bed.log.stage(bed.replicated(lastOffset, lastEpoch, "last"), AppendOrigin.REPLICATION, lastEpoch, bed.nowMs);
        bed.log.write();
    }

    private RecoveredLog recover(long highWatermark) {
        bed.disk = bed.simulatedDisk().afterKill();
        RecoveryRequest request = RecoveryRequest.ofNew(
                        LogTestBed.PARTITION, bed.folder, bed.config(), ProducerSettings.DEFAULTS, bed.nowMs)
                .afterKill();
        ExpectedLog expected = new ExpectedLog(LogCondition.SOUND, highWatermark, EPOCH, Set.of());
        return LogRecovery.recover(bed.disk, request, Optional.of(expected));
    }
}
