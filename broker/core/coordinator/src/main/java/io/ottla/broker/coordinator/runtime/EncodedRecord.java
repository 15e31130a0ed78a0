package io.ottla.broker.coordinator.runtime;

import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.WireWriter;
import java.nio.ByteBuffer;

/**
 * The bytes of a coordinator's log record.
 *
 * <pre>
 *   key:   type int16 │ key message in version 0
 *   value: version int16 │ value message in that version
 * </pre>
 *
 * @param value null for a tombstone
 */
record EncodedRecord(ByteBuffer key, ByteBuffer value) {
    /** An upper limit for the bytes that a batch adds to each record. */
    private static final int FRAMING_MAX = 32;

    private static final int KEY_VERSION = 0;

    static EncodedRecord of(CoordinatorRecord record) {
        ByteBuffer key = bytes(record.key().apiKey(), record.key(), KEY_VERSION);
        ByteBuffer value = record.value()
                .map(versioned -> bytes(versioned.version(), versioned.message(), versioned.version()))
                .orElse(null);
        return new EncodedRecord(key, value);
    }

    private static ByteBuffer bytes(short head, ApiMessage message, int version) {
        ByteBuffer bytes = ByteBuffer.allocate(Short.BYTES + message.size(version));
        bytes.putShort(head);
        message.write(new WireWriter(bytes), version);
        return bytes.flip();
    }

    /** An upper limit for the record's size in a batch. */
    int sizeMax() {
        return FRAMING_MAX + key.remaining() + (value == null ? 0 : value.remaining());
    }
}
