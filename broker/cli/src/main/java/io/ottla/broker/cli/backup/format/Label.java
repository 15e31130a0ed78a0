package io.ottla.broker.cli.backup.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.broker.text.json.JsonFields;
import io.ottla.broker.text.json.JsonObject;

/** The object that makes a folder or a prefix the backup of one cluster. */
public record Label(long version, String clusterId) {
    public static final long VERSION = 1;

    public byte[] toBytes() {
        return new JsonObject()
                .put("version", version)
                .put("clusterId", clusterId)
                .put("crc", crcOf(clusterId))
                .toBytes();
    }

    /** @throws IllegalArgumentException when the bytes are damaged */
    public static Label parse(byte[] bytes) {
        JsonFields fields = JsonLines.object(new String(bytes, UTF_8));
        if (fields.number("version") != VERSION) {
            // Only this field is the same in all versions.
            return new Label(fields.number("version"), "");
        }
        if (fields.number("crc") != crcOf(fields.text("clusterId"))) {
            throw new IllegalArgumentException("its checksum is wrong");
        }
        return new Label(VERSION, fields.text("clusterId"));
    }

    private static long crcOf(String clusterId) {
        return Extent.crcOf(UTF_8.encode(clusterId));
    }
}
