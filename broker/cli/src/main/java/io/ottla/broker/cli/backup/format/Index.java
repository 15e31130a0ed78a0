package io.ottla.broker.cli.backup.format;

import io.ottla.broker.text.json.JsonFields;
import io.ottla.broker.text.json.JsonObject;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * An object that has a line for each of some packs.
 *
 * @param crc the CRC-32 of the object
 * @param packBytes the size of those packs
 */
public record Index(String key, long crc, long packBytes) {
    public static byte[] contentOf(List<Pack> packs) {
        return JsonLines.pack(packs.stream().map(Pack::toJson));
    }

    /** @throws IllegalArgumentException unless the bytes are those of this index */
    public List<Pack> packsIn(byte[] content) {
        if (Extent.crcOf(ByteBuffer.wrap(content)) != crc) {
            throw new IllegalArgumentException("it is truncated, or its checksum is wrong");
        }
        return parse(content);
    }

    /** @throws IllegalArgumentException unless the bytes are those of any index */
    public static List<Pack> parse(byte[] content) {
        return JsonLines.read(content, lines -> {
            List<Pack> packs = new ArrayList<>();
            lines.forEachRemaining(line -> packs.add(Pack.of(line)));
            return packs;
        });
    }

    JsonObject toJson() {
        return new JsonObject().put("key", key).put("crc", crc).put("packBytes", packBytes);
    }

    static Index of(JsonFields json) {
        return new Index(json.text("key"), json.number("crc"), json.number("packBytes"));
    }
}
