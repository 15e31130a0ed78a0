package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.producer.AppendOrigin;
import io.ottla.storage.producer.ProducerSettings;
import java.util.Optional;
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

    private RecoveredLog recoverWith(long lastOffset, int lastEpoch, long highWatermark) {
        bed.log.stage(bed.replicated(0, 0, "first"), AppendOrigin.REPLICATION, lastEpoch, bed.nowMs);
        bed.log.stage(bed.replicated(lastOffset, lastEpoch, "last"), AppendOrigin.REPLICATION, lastEpoch, bed.nowMs);
        bed.log.write();
        bed.disk = bed.simulatedDisk().afterKill();
        RecoveryRequest request = RecoveryRequest.ofNew(
                        LogTestBed.PARTITION, bed.folder, bed.config(), ProducerSettings.DEFAULTS, bed.nowMs)
                .afterKill();
        ExpectedLog expected =
                new ExpectedLog(LogCondition.SOUND, highWatermark, EPOCH, ExpectedLog.Evidence.NONE, false);
        return LogRecovery.recover(bed.disk, request, Optional.of(expected));
    }
}
