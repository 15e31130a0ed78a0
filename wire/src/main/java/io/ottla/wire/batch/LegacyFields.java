package io.ottla.wire.batch;

import io.ottla.wire.io.MalformedMessage;
import java.nio.ByteBuffer;
import java.util.zip.CRC32;

/**
 * The fields of a message of format v0 or v1. Brokers stored such messages before Kafka 0.11 introduced batches.
 *
 * <pre>
 *    0 int64 offset
 *    8 int32 length of all that follows
 *   12 int32 CRC-32 of all that follows
 *   16 int8  magic
 *   17 int8  attributes
 *   18 int64 timestamp (v1 only)
 *      key and value, each with an int32 length; -1 for null
 * </pre>
 *
 * @param bytes the message, from index 0 on. Only the CRC, the key and the value need more than {@link #SIZE_MIN} bytes
 */
record LegacyFields(ByteBuffer bytes) {
    /** The size of a v0 message without key and value. In v1, the timestamp ends there. */
    static final int SIZE_MIN = 26;

    private static final int CRC_AT = 12;
    private static final int ATTRIBUTES_AT = 17;
    private static final int TIMESTAMP_AT = 18;
    private static final int COMPRESSION_MASK = 0x07;

    long offset() {
        return bytes.getLong(RecordBatch.BASE_OFFSET);
    }

    int sizeInBytes() {
        return RecordBatch.LENGTH_PREFIX_SIZE + bytes.getInt(RecordBatch.LENGTH);
    }

    boolean isV0() {
        return bytes.get(RecordBatch.MAGIC_AT) == 0;
    }

    int compressionId() {
        return bytes.get(ATTRIBUTES_AT) & COMPRESSION_MASK;
    }

    boolean hasAppendTime() {
        return !isV0() && (bytes.get(ATTRIBUTES_AT) & RecordBatch.LOG_APPEND_TIME_BIT) != 0;
    }

    long timestamp() {
        return isV0() ? RecordBatch.NO_TIMESTAMP : bytes.getLong(TIMESTAMP_AT);
    }

    boolean isCrcValid() {
        CRC32 crc = new CRC32();
        crc.update(bytes.slice(RecordBatch.MAGIC_AT, bytes.limit() - RecordBatch.MAGIC_AT));
        return (int) crc.getValue() == bytes.getInt(CRC_AT);
    }

    /** The key, or null. */
    ByteBuffer key() {
        return partAt(keyAt());
    }

    /** The value, or null. */
    ByteBuffer value() {
        ByteBuffer key = key();
        return partAt(keyAt() + Integer.BYTES + (key == null ? 0 : key.remaining()));
    }

    private int keyAt() {
        return isV0() ? TIMESTAMP_AT : TIMESTAMP_AT + Long.BYTES;
    }

    private ByteBuffer partAt(int at) {
        int left = bytes.limit() - at - Integer.BYTES;
        if (left < 0 || bytes.getInt(at) > left) {
            throw new MalformedMessage("a message ends within its key or value");
        }
        int length = bytes.getInt(at);
        return length < 0 ? null : bytes.slice(at + Integer.BYTES, length);
    }
}
