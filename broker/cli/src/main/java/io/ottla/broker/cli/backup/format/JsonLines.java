package io.ottla.broker.cli.backup.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.broker.text.json.Json;
import io.ottla.broker.text.json.JsonFields;
import io.ottla.broker.text.json.JsonObject;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** Packs lines of JSON with gzip, whose checksum covers them. Damage is an {@link IllegalArgumentException}. */
final class JsonLines {
    private JsonLines() {}

    static byte[] pack(Stream<JsonObject> lines) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (var text = new OutputStreamWriter(new GZIPOutputStream(bytes), UTF_8)) {
            for (Iterator<JsonObject> each = lines.iterator(); each.hasNext(); ) {
                text.append(each.next().toString()).append('\n');
            }
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return bytes.toByteArray();
    }

    /** Checks all bytes, and then lets {@code reader} parse as many lines as it needs. */
    static <T> T read(byte[] bytes, Function<Iterator<JsonFields>, T> reader) {
        try (InputStream whole = unpacked(bytes);
                var text = new BufferedReader(new InputStreamReader(unpacked(bytes), UTF_8))) {
            whole.transferTo(OutputStream.nullOutputStream());
            return reader.apply(text.lines().map(JsonLines::object).iterator());
        } catch (IOException damaged) {
            throw new IllegalArgumentException("it is truncated, or its checksum is wrong", damaged);
        } catch (ClassCastException | ArithmeticException | NoSuchElementException misshapen) {
            throw new IllegalArgumentException("a line or a field is wrong", misshapen);
        }
    }

    private static InputStream unpacked(byte[] bytes) throws IOException {
        return new GZIPInputStream(new ByteArrayInputStream(bytes));
    }

    static JsonFields object(String line) {
        try {
            return new JsonFields(Json.object(line));
        } catch (Json.InvalidJsonException invalid) {
            throw new IllegalArgumentException("it is no JSON", invalid);
        }
    }

    static <T> List<T> list(JsonFields fields, String name, Function<JsonFields, T> element) {
        List<?> values = fields.get(name, List.class);
        return values.stream()
                .map(value -> element.apply(new JsonFields((Map<?, ?>) value)))
                .toList();
    }

    static List<String> texts(JsonFields fields, String name) {
        List<?> values = fields.get(name, List.class);
        return values.stream().map(String.class::cast).toList();
    }

    static <T> Map<String, T> map(JsonFields fields, String name, Function<String, T> parser) {
        Map<String, T> map = new TreeMap<>();
        fields.object(name).values().forEach((key, value) -> map.put((String) key, parser.apply((String) value)));
        return map;
    }

    /** Writes each value as a text. */
    static JsonObject of(Map<String, ?> map) {
        JsonObject object = new JsonObject();
        map.forEach((key, value) -> object.put(key, value.toString()));
        return object;
    }
}
