package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.log.recovery.ExpectedLog;
import io.ottla.storage.log.recovery.ExpectedLog.Kept;
import io.ottla.storage.log.recovery.LogRecovery;
import io.ottla.storage.log.recovery.RecoveryRequest;
import io.ottla.storage.log.state.RecoveredLog;
import io.ottla.storage.producer.ProducerSettings;
import io.ottla.storage.segment.SegmentFileName;
import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A replica that may have lost unflushed writes starts with two segments of three batches, and knows of one damaged batch. */
class KnownDamageTest {
    private static final int SEGMENT_BATCHES = 3;

    private final LogTestBed bed = LogTestBed.simulated(1).open();

    @BeforeEach
    void writeAndKill() {
        for (int offset = 0; offset < 2 * SEGMENT_BATCHES; offset++) {
            if (offset == SEGMENT_BATCHES) {
                bed.log.roll(bed.nowMs);
            }
            bed.append("value");
        }
        bed.disk = bed.simulatedDisk().afterKill();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4})
    void theBatchesAfterKnownDamageStay(int known) throws IOException {
        damage(known);

        RecoveredLog log = recover(known);

        assertThat(log.logEndOffset()).isEqualTo(2 * SEGMENT_BATCHES);
        assertThat(log.health().damage()).containsExactly(new OffsetRange(known, known + 1));
    }

    @ParameterizedTest
    @CsvSource({"0, 2, 2", "0, 4, 4", "4, 1, 1", "0, 1, 0", "1, 2, 1"})
    void aTornBatchStillEndsTheLog(int known, int torn, long endOffset) throws IOException {
        damage(known);
        damage(torn);

        assertThat(recover(known).logEndOffset()).isEqualTo(endOffset);
    }

    private void damage(int offset) throws IOException {
        int index = offset % SEGMENT_BATCHES;
        Path file = bed.folder.resolve(SegmentFileName.of(offset - index, SegmentFileName.Kind.LOG));
        long position = (long) index * bed.batch("value").remaining() + RecordBatch.HEADER_SIZE;
        bed.simulatedDisk().flipBit(file, Byte.SIZE * position);
    }

    private RecoveredLog recover(int known) {
        RecoveryRequest request = RecoveryRequest.ofNew(
                        LogTestBed.PARTITION, bed.folder, bed.config(), ProducerSettings.DEFAULTS, bed.nowMs)
                .afterKill();
        var condition = new LogCondition(LogTrust.UNSURE, List.of(new OffsetRange(known, known + 1)));
        var expected =
                new ExpectedLog(condition, 0, Integer.MAX_VALUE, Set.of(Kept.SEGMENT_LIST, Kept.COMPACTION_MARKS));
        return LogRecovery.recover(bed.disk, request, Optional.of(expected));
    }
}
