package io.ottla.broker.text.json;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.io.output.CountingOutputStream;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonWriteFeature;

/**
 * Writes what {@link Json} reads: maps, collections, texts, numbers, booleans and null. The result has no blanks.
 *
 * <p>Keys of the schema registry's topic are written this way, and must equal those of other registries byte for byte.
 * So an emoji becomes two escapes, as with Jackson 2.
 */
public final class CompactJson {
    private static final JsonFactory GENERATORS = JsonFactory.builder()
            .disable(JsonWriteFeature.COMBINE_UNICODE_SURROGATES_IN_UTF8)
            .build();

    private CompactJson() {}

    public static String of(Object value) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        write(value, GENERATORS, bytes);
        return bytes.toString(StandardCharsets.UTF_8);
    }

    /** Returns the text in UTF-8; empty if it has more than {@code bytesMax}. Measures first, and allocates only the result. */
    public static Optional<byte[]> inUtf8(Object value, int bytesMax) {
        CountingOutputStream counter = new CountingOutputStream(OutputStream.nullOutputStream());
        write(value, GENERATORS, counter);
        if (counter.getByteCount() > bytesMax) {
            return Optional.empty();
        }
        ByteBuffer bytes = ByteBuffer.allocate(counter.getCount());
        write(value, GENERATORS, new OutputStream() {
            @Override
            public void write(int next) {
                bytes.put((byte) next);
            }

            @Override
            public void write(byte[] next, int offset, int length) {
                bytes.put(next, offset, length);
            }
        });
        return Optional.of(bytes.array());
    }

    static void write(Object value, JsonFactory generators, OutputStream out) {
        try (JsonGenerator json = generators.createGenerator(ObjectWriteContext.empty(), out)) {
            write(value, json);
        }
    }

    private static void write(Object value, JsonGenerator json) {
        switch (value) {
            case null -> json.writeNull();
            case String text -> json.writeString(text);
            case Long number -> json.writeNumber(number);
            case Double number when !Double.isFinite(number) -> json.writeNull();
            case Number number -> json.writeNumber(number.toString());
            case Boolean truth -> json.writeBoolean(truth);
            case Map<?, ?> fields -> {
                json.writeStartObject();
                fields.forEach((name, field) -> write(field, json.writeName(name.toString())));
                json.writeEndObject();
            }
            case Collection<?> elements -> {
                json.writeStartArray();
                elements.forEach(element -> write(element, json));
                json.writeEndArray();
            }
            default -> json.writeString(value.toString());
        }
    }
}
