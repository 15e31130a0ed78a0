package io.ottla.wire.batch;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.ottla.wire.api.ErrorCode;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that large records in small compressed batches are checked without holding them in memory. */
@Tag("full")
class LargeRecordsTest {
    private static final int LARGE = 16 << 20;
    private static final int LITTLE_MEMORY = 5 << 20;
    private static final long NOW = 1_000_000;
    private static final ByteBuffer KEY = ByteBuffer.wrap(new byte[] {1, 2, 3});

    @ParameterizedTest
    @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void aLargeValueIsCheckedInLittleMemory(Compression compression) {
        ByteBuffer batch = batch(compression, KEY, ByteBuffer.allocate(LARGE), List.of());
        assertThat(allocatedBy(
                        () -> assertThat(decide(batch, rules(true, null))).isInstanceOf(Admission.Admitted.class)))
                .isLessThan(LITTLE_MEMORY);
    }

    @Test
    void aLargeKeyIsCheckedInLittleMemory() {
        ByteBuffer batch = batch(Compression.ZSTD, ByteBuffer.allocate(LARGE), null, List.of());
        assertThat(allocatedBy(
                        () -> assertThat(decide(batch, rules(true, null))).isInstanceOf(Admission.Admitted.class)))
                .isLessThan(LITTLE_MEMORY);
    }

    @Test
    void aBatchTooLargeForRecompressionIsRefusedInLittleMemory() {
        ByteBuffer batch = batch(Compression.ZSTD, KEY, ByteBuffer.allocate(LARGE), List.of());
        assertThat(allocatedBy(() -> assertThat(decide(batch, rules(false, Compression.LZ4)))
                        .isInstanceOfSatisfying(
                                Admission.Refused.class,
                                refused -> assertThat(refused.error()).isEqualTo(ErrorCode.MESSAGE_TOO_LARGE))))
                .isLessThan(LITTLE_MEMORY);
    }

    /** The limit is for the whole record. Besides key and value, this record has eight bytes. */
    @ParameterizedTest
    @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void aRecordBeyondItsTopicsLimitIsRefused(Compression compression) {
        int bodyBytes = KEY.remaining() + 100_000 + 8;
        ByteBuffer batch = batch(compression, KEY, ByteBuffer.allocate(100_000), List.of());
        assertThat(decide(batch, rules(false, null, bodyBytes))).isInstanceOf(Admission.Admitted.class);
        assertThat(decide(batch, rules(false, null, bodyBytes - 1)))
                .isEqualTo(new Admission.Refused(
                        ErrorCode.INVALID_RECORD,
                        "a record unpacks to " + bodyBytes + " bytes; the limit is " + (bodyBytes - 1)));
    }

    @Test
    void theLimitForUnpackedRecordsAppliesOnlyToCompressedBatches() {
        ByteBuffer batch = batch(Compression.NONE, KEY, ByteBuffer.allocate(100_000), List.of());
        assertThat(decide(batch, rules(false, null, 1_000))).isInstanceOf(Admission.Admitted.class);
    }

    /** In the batch, a million empty headers take only 2 MB. As objects, they would take much more. */
    @Test
    void headersAreDecodedOnAccess() {
        int count = 1_000_000;
        RecordHeader empty = new RecordHeader("", null);
        ByteBuffer batch = batch(Compression.NONE, KEY, null, Collections.nCopies(count, empty));
        assertThat(allocatedBy(() -> {
                    try (RecordReader records = RecordReader.open(RecordBatch.at(batch, 0), 0)) {
                        assertThat(records.next().headers()).hasSize(count);
                    }
                }))
                .isLessThan(LITTLE_MEMORY);
    }

    @ParameterizedTest
    @EnumSource
    void aScanReturnsTheSameAsAReader(Compression compression) {
        BatchBuilder builder = new BatchBuilder().compression(compression);
        List<RecordHeader> headers =
                List.of(new RecordHeader("", null), new RecordHeader("name", ByteBuffer.allocate(40_000)));
        for (int size = 0; size < 100_000; size = 3 * size + 1) {
            builder.append(NOW + size, null, ByteBuffer.allocate(size));
            builder.append(NOW - size, ByteBuffer.allocate(size), null, headers);
        }
        RecordBatch batch = RecordBatch.at(builder.build(), 0);
        try (RecordReader reader = RecordReader.open(batch, LARGE);
                RecordScan scan = RecordScan.open(batch, LARGE, LARGE)) {
            while (scan.advance()) {
                BatchRecord record = reader.next();
                assertThat(scan.offset()).isEqualTo(record.offset());
                assertThat(scan.timestamp()).isEqualTo(record.timestamp());
                assertThat(scan.key()).isEqualTo(record.key());
                assertThat(scan.hasValue()).isEqualTo(record.value() != null);
            }
            assertThat(reader.hasNext()).isFalse();
        }
    }

    private static Admission decide(ByteBuffer batch, BatchRules rules) {
        return BatchAdmission.decide(batch, 9, rules, NOW);
    }

    private static BatchRules rules(boolean keysRequired, Compression packing) {
        return rules(keysRequired, packing, BatchRules.ANY_RECORD_BYTES);
    }

    private static BatchRules rules(boolean keysRequired, Compression packing, int recordBytesMax) {
        return new BatchRules(
                LARGE,
                keysRequired,
                new BatchRules.Timestamps(TimestampType.CREATE_TIME, Long.MAX_VALUE, 1_000),
                Optional.ofNullable(packing).map(one -> new BatchRules.Packing(one, one.defaultLevel())),
                new BatchRules.Unpacking(2 * LARGE, LARGE / 2, recordBytesMax, BatchRules.Unpack.IF_NEEDED));
    }

    private static ByteBuffer batch(
            Compression compression, ByteBuffer key, ByteBuffer value, List<RecordHeader> headers) {
        return new BatchBuilder()
                .compression(compression)
                .append(NOW, key, value, headers)
                .build();
    }

    private static long allocatedBy(Runnable action) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        action.run();
        return threads.getCurrentThreadAllocatedBytes() - before;
    }
}
