package io.ottla.broker.testing;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * A record of a topic.
 *
 * @param timestampMs in milliseconds since the epoch
 * @param key null if it has none
 * @param value null for a tombstone
 */
public record StoredRecord(
        int partition, long offset, long timestampMs, ByteBuffer key, ByteBuffer value, List<Header> headers) {
    /** @param value may be null */
    public record Header(String key, ByteBuffer value) {
        /** The value as UTF-8, or null. */
        public String valueText() {
            return text(value);
        }
    }

    /** The key as UTF-8, or null. */
    public String keyText() {
        return text(key);
    }

    /** The value as UTF-8, or null. */
    public String valueText() {
        return text(value);
    }

    private static String text(ByteBuffer bytes) {
        return bytes == null
                ? null
                : StandardCharsets.UTF_8.decode(bytes.duplicate().rewind()).toString();
    }

    @Override
    public String toString() {
        return keyText() + "=" + valueText() + " (partition " + partition + ", offset " + offset + ")";
    }
}
