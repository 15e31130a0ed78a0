package io.ottla.bench.load;

import io.ottla.wire.batch.RecordBatch;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** A batch that is sent again and again. Its last value ends with the time at which it was due. */
final class TimedBatch {

    private static final int CRC_AT = 17;
    private static final int CHECKED_FROM = 21;
    private static final int BASE_TIMESTAMP_AT = 27;
    private static final int MAX_TIMESTAMP_AT = 35;

    /** The last byte is the record's number of headers. */
    private static final int DUE_BEFORE_END = 1 + Long.BYTES;

    private final ByteBuffer bytes;

    TimedBatch(ByteBuffer pattern) {
        bytes = ByteBuffer.allocate(pattern.remaining())
                .put(pattern.duplicate())
                .flip();
    }

    /** The result is valid until the next call. */
    ByteBuffer stamped(long dueNanos, long nowMs) {
        bytes.putLong(BASE_TIMESTAMP_AT, nowMs)
                .putLong(MAX_TIMESTAMP_AT, nowMs)
                .putLong(bytes.limit() - DUE_BEFORE_END, dueNanos);
        CRC32C crc = new CRC32C();
        crc.update(bytes.slice(CHECKED_FROM, bytes.limit() - CHECKED_FROM));
        return bytes.putInt(CRC_AT, (int) crc.getValue()).duplicate();
    }

    static long dueNanos(RecordBatch batch) {
        return batch.buffer().getLong(batch.position() + batch.sizeInBytes() - DUE_BEFORE_END);
    }
}
