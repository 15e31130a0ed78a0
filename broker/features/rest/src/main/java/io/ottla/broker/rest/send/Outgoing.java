package io.ottla.broker.rest.send;

import io.ottla.wire.batch.RecordHeader;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.OptionalInt;

/**
 * A record that is to be stored.
 *
 * @param partition empty if the key decides
 * @param key may be null, like the value
 */
public record Outgoing(
        OptionalInt partition, long timestampMs, ByteBuffer key, ByteBuffer value, List<RecordHeader> headers) {
    /** The most that the lengths, the offset and the timestamp of a record take. */
    private static final int FRAME_BYTES = 36;

    private static final int HEADER_FRAME_BYTES = 10;
    private static final int CHARACTER_BYTES = 3;

    /** An upper bound of the record's size in a batch. */
    int bytesMax() {
        int bytes = FRAME_BYTES + sizeOf(key) + sizeOf(value);
        for (RecordHeader header : headers) {
            bytes += HEADER_FRAME_BYTES + CHARACTER_BYTES * header.key().length() + sizeOf(header.value());
        }
        return bytes;
    }

    private static int sizeOf(ByteBuffer part) {
        return part == null ? 0 : part.remaining();
    }
}
