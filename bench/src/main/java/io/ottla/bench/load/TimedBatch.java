package io.ottla.bench.load;

import io.ottla.wire.batch.Compression;
import io.ottla.wire.batch.RecordBatch;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** A batch of 16 KB that is sent again and again. Its last value ends with the time at which it was due. */
final class TimedBatch {
    private static final ByteBuffer PATTERN =
            Payload.ofSize(16_384, 1_000, Compression.NONE).bytes();

    static final int BYTES = PATTERN.remaining();

    private static final int CRC_AT = 17;
    private static final int CHECKED_FROM = 21;
    private static final int BASE_TIMESTAMP_AT = 27;
    private static final int MAX_TIMESTAMP_AT = 35;

    /** The last byte is the record's number of headers. */
    private static final int DUE_AT = BYTES - 1 - Long.BYTES;

    private final ByteBuffer bytes =
            ByteBuffer.allocate(BYTES).put(PATTERN.duplicate()).flip();

    /** The result is valid until the next call. */
    ByteBuffer stamped(long dueNanos, long nowMs) {
        bytes.putLong(BASE_TIMESTAMP_AT, nowMs).putLong(MAX_TIMESTAMP_AT, nowMs).putLong(DUE_AT, dueNanos);
        CRC32C crc = new CRC32C();
        crc.update(bytes.slice(CHECKED_FROM, BYTES - CHECKED_FROM));
        return bytes.putInt(CRC_AT, (int) crc.getValue()).duplicate();
    }

    static long dueNanos(RecordBatch batch) {
        return batch.buffer().getLong(batch.position() + DUE_AT);
    }
}
