package io.ottla.formats.avro;

import io.ottla.registry.format.Footprint;
import io.ottla.registry.format.Format;
import io.ottla.registry.format.InvalidSchemaException;
import io.ottla.registry.format.ParsedSchema;
import io.ottla.registry.format.Source;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;

/** Writes and parses the tests' schemas. In their texts, a single quote stands for a double one. */
final class Avros {
    private Avros() {}

    static String json(String text) {
        return text.replace('\'', '"');
    }

    static ParsedSchema parse(String text, String... imports) throws InvalidSchemaException {
        List<Source.Import> named = IntStream.range(0, imports.length)
                .mapToObj(index -> new Source.Import("import" + index, json(imports[index])))
                .toList();
        return new AvroFormat().parse(new Source(json(text), named), Format.Strictness.STRICT, Footprint.unlimited());
    }

    static String record(String name, String... fields) {
        return "{'type':'record','name':'" + name + "','fields':[" + String.join(",", fields) + "]}";
    }

    static String field(String name, String type) {
        return "{'name':'" + name + "','type':" + type + "}";
    }

    static String array(String items) {
        return "{'type':'array','items':" + items + "}";
    }

    /** A record whose value has 2 to the power of {@code levels} leaves, since each level uses the next twice. */
    static String doubling(int levels, String leaf) {
        String type = record("T0", field("leaf", leaf));
        for (int level = 1; level <= levels; level++) {
            type = record("T" + level, field("a", type), field("b", "'T" + (level - 1) + "'"));
        }
        return type;
    }

    static ByteBuffer bytes(String hex) {
        return ByteBuffer.wrap(HexFormat.of().parseHex(hex.replace(" ", "")));
    }
}
