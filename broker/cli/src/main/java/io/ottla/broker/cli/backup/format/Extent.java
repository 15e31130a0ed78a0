package io.ottla.broker.cli.backup.format;

import io.ottla.broker.text.json.JsonFields;
import io.ottla.broker.text.json.JsonObject;
import java.nio.ByteBuffer;
import java.util.zip.CRC32;

/**
 * A part of a pack: all batches that one copy of a log has in a range of offsets.
 *
 * @param toOffset is excluded
 * @param position the place of its first byte in the pack
 * @param crc the CRC-32 of its bytes. The batches' own CRCs leave out their offsets
 */
public record Extent(long copy, long fromOffset, long toOffset, int position, int bytes, long crc) {
    public static long crcOf(ByteBuffer bytes) {
        CRC32 crc = new CRC32();
        crc.update(bytes.duplicate());
        return crc.getValue();
    }

    public int endPosition() {
        return position + bytes;
    }

    JsonObject toJson() {
        return new JsonObject()
                .put("copy", copy)
                .put("from", fromOffset)
                .put("to", toOffset)
                .put("position", position)
                .put("bytes", bytes)
                .put("crc", crc);
    }

    static Extent of(JsonFields json) {
        return new Extent(
                json.number("copy"),
                json.number("from"),
                json.number("to"),
                json.integer("position"),
                json.integer("bytes"),
                json.number("crc"));
    }
}
