package io.ottla.bench.volume;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/**
 * A batch with one record whose value is all zeros. Only its first bytes need room in a sparse file.
 *
 * <p>The CRC covers the timestamps, and computing it over a terabyte would take long. But a CRC is linear: each bit of
 * the timestamp flips a fixed set of its bits. So 64 computations serve for all batches. Immutable.
 */
final class ZeroBatch {
    /** The header, and the record's fields before its value. */
    private static final int HEAD_BYTES = 80;

    private static final int EPOCH_AT = 12;
    private static final int CRC_AT = 17;
    private static final int CRC_COVERS_FROM = 21;
    private static final int FIRST_TIMESTAMP_AT = 27;
    private static final int MAX_TIMESTAMP_AT = 35;

    private final int valueBytes;
    private final ByteBuffer template;
    private final int crcAtTimeZero;
    private final int[] crcFlips = new int[Long.SIZE];

    ZeroBatch(int valueBytes) {
        this.valueBytes = valueBytes;
        template = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(0L, new byte[valueBytes]))
                .buffer();
        crcAtTimeZero = crcAt(0);
        for (int bit = 0; bit < Long.SIZE; bit++) {
            crcFlips[bit] = crcAt(1L << bit) ^ crcAtTimeZero;
        }
    }

    private int crcAt(long timestampMs) {
        template.putLong(FIRST_TIMESTAMP_AT, timestampMs).putLong(MAX_TIMESTAMP_AT, timestampMs);
        CRC32C crc = new CRC32C();
        crc.update(template.slice(CRC_COVERS_FROM, sizeBytes() - CRC_COVERS_FROM));
        return (int) crc.getValue();
    }

    int valueBytes() {
        return valueBytes;
    }

    int sizeBytes() {
        return template.limit();
    }

    /** The first bytes of the batch, in leader epoch 0. All later bytes are zeros. */
    ByteBuffer head(long offset, long timestampMs) {
        int crc = crcAtTimeZero;
        for (int bit = 0; bit < Long.SIZE; bit++) {
            crc ^= (timestampMs >>> bit & 1) == 0 ? 0 : crcFlips[bit];
        }
        return ByteBuffer.allocate(HEAD_BYTES)
                .put(0, template, 0, HEAD_BYTES)
                .putLong(0, offset)
                .putInt(EPOCH_AT, 0)
                .putInt(CRC_AT, crc)
                .putLong(FIRST_TIMESTAMP_AT, timestampMs)
                .putLong(MAX_TIMESTAMP_AT, timestampMs);
    }
}
