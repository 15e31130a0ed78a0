package io.ottla.wire.batch;

import io.ottla.wire.io.MalformedMessage;
import io.ottla.wire.io.Varint;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Holds the positions of a record's parts. It copies nothing, checks that the parts fill the record exactly, and can be
 * reused for all records of a batch. For use by one thread.
 *
 * <pre>
 *   size             varint   number of bytes that follow; read by the caller
 *   attributes       int8     unused
 *   timestampDelta   varlong  relative to the batch's base timestamp
 *   offsetDelta      varint   relative to the batch's base offset
 *   keySize, key     varint   negative for null
 *   valueSize, value varint   negative for null
 *   headerCount      varint
 *   headers:         varint key size, key (UTF-8), varint value size (negative for null), value
 * </pre>
 */
final class RecordFrame {
    private ByteBuffer buffer;
    private long timestampDelta;
    private int offsetDelta;
    private int keyAt;
    private int keySize;
    private int valueAt;
    private int valueSize;
    private int headersAt;
    private int headerCount;

    /** Reads the record of {@code size} bytes at the buffer's position, and moves the position to its end. */
    void read(ByteBuffer bytes, int size, FieldReader fields) {
        int limit = bytes.limit();
        buffer = bytes.limit(bytes.position() + size);
        readParts(fields);
        if (bytes.hasRemaining()) {
            throw new MalformedMessage(
                    "the parts of a record end " + bytes.remaining() + " bytes before its stated end");
        }
        bytes.limit(limit);
    }

    /**
     * Sets the parts that {@link SkippedRecord} has read. The value and the headers are not kept, so {@link #value} and
     * {@link #headers} must not be called afterwards.
     *
     * @param key null if the record has no key, or a key that is too large to keep
     */
    void setSkipped(long newTimestampDelta, int newOffsetDelta, int newKeySize, ByteBuffer key, int newValueSize) {
        buffer = key;
        timestampDelta = newTimestampDelta;
        offsetDelta = newOffsetDelta;
        keyAt = 0;
        keySize = newKeySize;
        valueSize = newValueSize;
    }

    long timestampDelta() {
        return timestampDelta;
    }

    int offsetDelta() {
        return offsetDelta;
    }

    boolean hasKey() {
        return keySize >= 0;
    }

    boolean hasValue() {
        return valueSize >= 0;
    }

    int keySize() {
        return keySize;
    }

    int valueSize() {
        return valueSize;
    }

    /** The buffer that the positions refer to. */
    ByteBuffer buffer() {
        return buffer;
    }

    int keyAt() {
        return keyAt;
    }

    int valueAt() {
        return valueAt;
    }

    int headersAt() {
        return headersAt;
    }

    int headerCount() {
        return headerCount;
    }

    /** The key as a slice, or null. */
    ByteBuffer key() {
        return slice(keyAt, keySize);
    }

    /** The value as a slice, or null. */
    ByteBuffer value() {
        return slice(valueAt, valueSize);
    }

    List<RecordHeader> headers() {
        if (headerCount == 0) {
            return List.of();
        }
        return new PackedHeaders(buffer.duplicate().position(headersAt), headerCount);
    }

    private void readParts(FieldReader fields) {
        if (!buffer.hasRemaining()) {
            throw new MalformedMessage("a record is empty");
        }
        fields.attributes(buffer);
        timestampDelta = Varint.readLong(buffer);
        offsetDelta = fields.varint(buffer);
        keySize = fields.nullableSize(buffer);
        keyAt = buffer.position();
        skip(buffer, keySize);
        valueSize = fields.nullableSize(buffer);
        valueAt = buffer.position();
        skip(buffer, valueSize);
        headerCount = fields.varint(buffer);
        headersAt = buffer.position();
        if (headerCount < 0 || headerCount > buffer.remaining()) {
            throw new MalformedMessage(
                    "a record states " + headerCount + " headers in " + buffer.remaining() + " bytes");
        }
        for (int i = 0; i < headerCount; i++) {
            int headerKeySize = fields.varint(buffer);
            if (headerKeySize < 0) {
                throw new MalformedMessage("a header's key states a size of " + headerKeySize + " bytes");
            }
            skip(buffer, headerKeySize);
            skip(buffer, fields.nullableSize(buffer));
        }
    }

    /** Skips a part; a negative size stands for null. */
    private static void skip(ByteBuffer in, int size) {
        if (size > in.remaining()) {
            throw new MalformedMessage("a part of " + size + " bytes does not fit the " + in.remaining()
                    + " bytes that are left of its record");
        }
        if (size > 0) {
            in.position(in.position() + size);
        }
    }

    private ByteBuffer slice(int from, int size) {
        return size < 0 || buffer == null ? null : buffer.slice(from, size);
    }
}
