package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.log.append.StageResult;
import io.ottla.storage.log.read.AtLeast;
import io.ottla.storage.log.read.LogSlice;
import io.ottla.wire.batch.Admission;
import io.ottla.wire.batch.BatchAdmission;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.BatchRecord;
import io.ottla.wire.batch.BatchRules;
import io.ottla.wire.batch.Compression;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.TimestampType;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Clients can send unusual batches that pass all checks. Logs with such batches can still be compacted.
 *
 * <p>A line such as {@code 0..1 1:b=1} stands for a batch with the offsets 0 to 1. Its only record has offset 1, key
 * {@code b} and value {@code 1}.
 */
class StrangeBatchesTest {
    private static final int LAST_OFFSET_DELTA_AT = 23;
    private static final int BASE_TIMESTAMP_AT = 27;
    private static final int RECORD_COUNT_AT = 57;

    private final LogTestBed bed = LogTestBed.simulated(1)
            .with("cleanup.policy", "compact")
            .with("segment.bytes", 2000)
            .with("min.cleanable.dirty.ratio", 0);

    @BeforeEach
    void open() {
        bed.open();
    }

    @Test
    void compactsRecordsFromBefore1970() {
        ByteBuffer batch = bed.keyed("a", "1", "b", "1").build();
        batch.putLong(BASE_TIMESTAMP_AT, -5_000);
        send(batch);
        bed.append(bed.keyed("a", "2"));
        compact();
        assertThat(bed.describe()).containsExactly("0..1 1:b=1", "2..2 2:a=2", "3..3 3:end=");
        assertThat(bed.read(0, 1, 2)).extracting(BatchRecord::timestamp).containsExactly(-5_000L);
    }

    @Test
    void compactsATransactionalBatchWithoutAProducer() {
        ByteBuffer batch = bed.keyed("a", "1", "b", "1").build();
        // The attributes: this bit marks a transactional batch.
        batch.putShort(21, (short) 0x10);
        send(batch);
        bed.append(bed.keyed("a", "2"));
        compact();
        assertThat(bed.describe()).containsExactly("0..1 1:b=1", "2..2 2:a=2", "3..3 3:end=");
    }

    @Test
    void keepsACompressedBatchWithAWrongRecordCount() {
        bed.append(bed.keyed("a", "0", "b", "0"));
        ByteBuffer batch =
                bed.keyed("a", "1", "b", "1").compression(Compression.LZ4).build();
        batch.putInt(RECORD_COUNT_AT, 3);
        batch.putInt(LAST_OFFSET_DELTA_AT, 2);
        ByteBuffer sent = batch.duplicate();
        send(batch);
        bed.append(bed.keyed("a", "2"));
        compact();
        LogSlice slice = (LogSlice) bed.log.read(0, 1, AtLeast.ONE_BATCH, 5);
        ByteBuffer first = LogTestBed.bytes(slice);
        slice.release();
        RecordBatch kept = RecordBatch.at(first, 0);
        assertThat(kept.baseOffset())
                .as("the older records of its keys are gone")
                .isEqualTo(2);
        assertThat(kept.records()).isEqualTo(RecordBatch.at(sent, 0).records());
        assertThat(kept.recordCount()).isEqualTo(3);
        assertThat(bed.readAll(5)).containsOnlyKeys(5L, 6L);
    }

    @Test
    void aRecordWithAWrongOffsetDoesNotReplaceLaterOnes() {
        ByteBuffer batch = new BatchBuilder()
                .compression(Compression.LZ4)
                .append(new BatchRecord(0, bed.nowMs, utf8("b"), utf8("1"), List.of()))
                .append(new BatchRecord(1_000, bed.nowMs, utf8("a"), utf8("1"), List.of()))
                .build();
        batch.putInt(LAST_OFFSET_DELTA_AT, 1);
        send(batch);
        bed.append(bed.keyed("a", "2"));
        compact();
        assertThat(bed.readAll(2)).containsEntry(2L, "2");
    }

    private static ByteBuffer utf8(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Appends a batch as if a client had sent it before the topic's cleanup policy became {@code compact}. Under other
     * policies, {@code ottla.compression.check=sample} unpacks few compressed batches. So it misses errors inside them.
     */
    private void send(ByteBuffer batch) {
        // Changing the timestamp updates the CRC.
        RecordBatch header = RecordBatch.at(batch, 0);
        long maxTimestamp = header.maxTimestamp();
        header.stampMaxTimestamp(TimestampType.CREATE_TIME, maxTimestamp + 1);
        header.stampMaxTimestamp(TimestampType.CREATE_TIME, maxTimestamp);
        BatchRules outsideTheSample = BatchRules.DEFAULTS.unpacking(BatchRules.Unpack.IF_NEEDED);
        Admission admission = BatchAdmission.decide(batch, 9, outsideTheSample, bed.nowMs);
        assertThat(admission).isInstanceOf(Admission.Admitted.class);
        ByteBuffer admitted = ((Admission.Admitted) admission).batch().bytes();
        assertThat(bed.stage(admitted)).isInstanceOf(StageResult.Appended.class);
        bed.log.write();
    }

    private void compact() {
        bed.log.roll(bed.nowMs);
        bed.append(bed.keyed("end", ""));
        assertThat(bed.compact()).isTrue();
        assertThat(bed.log.compactor().isUncleanable()).isFalse();
        assertThat(bed.log.compactor().cleanedOffset()).isPresent();
    }
}
