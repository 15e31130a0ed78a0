package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.log.recovery.ExpectedLog;
import io.ottla.storage.log.recovery.ExpectedLog.Kept;
import io.ottla.storage.log.recovery.LogRecovery;
import io.ottla.storage.log.recovery.RecoveryRequest;
import io.ottla.storage.producer.ProducerSettings;
import io.ottla.storage.segment.SegmentFileName;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A power failure has emptied the second of three segments, and taken their list. Each had one record. */
class UnflushedGapTest {
    @ParameterizedTest
    @CsvSource({"delete, false, 1", "delete, true, 1", "compact, false, 1", "compact, true, 3"})
    void aReplicaEndsAtTheGapUnlessCompactionMayHaveMadeIt(String policy, boolean isFromKafka, long endOffset)
            throws IOException {
        LogTestBed bed = LogTestBed.simulated(1).with("cleanup.policy", policy).open();
        for (int segment = 0; segment < 3; segment++) {
            bed.append("value");
            bed.log.roll(bed.nowMs);
        }
        bed.disk = bed.simulatedDisk().afterKill();
        try (DiskFile second =
                bed.disk.open(bed.folder.resolve(SegmentFileName.of(1, SegmentFileName.Kind.LOG)), Disk.Mode.CREATE)) {
            second.truncate(0);
        }

        RecoveryRequest request = RecoveryRequest.ofNew(
                        LogTestBed.PARTITION, bed.folder, bed.config(), ProducerSettings.DEFAULTS, bed.nowMs)
                .afterKill();
        var expected = new ExpectedLog(
                LogCondition.SOUND, 0, Integer.MAX_VALUE, isFromKafka ? Set.of() : Set.of(Kept.SEGMENT_LIST));
        assertThat(LogRecovery.recover(bed.disk, request, Optional.of(expected)).logEndOffset())
                .isEqualTo(endOffset);
    }
}
