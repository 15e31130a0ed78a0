package io.ottla.broker.text.json;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import tools.jackson.core.SerializableString;
import tools.jackson.core.io.CharacterEscapes;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonWriteFeature;

/**
 * Builds a JSON object, field by field. The text is ASCII, so it survives any encoding. It is safe inside a script
 * element. For use by one thread.
 */
public final class JsonObject {
    /** Each value is null, a string, a number, a boolean, or a list or map of such values. */
    private final Map<String, Object> fields = new LinkedHashMap<>();

    /** @param value may be null */
    public JsonObject put(String name, String value) {
        return with(name, value);
    }

    public JsonObject put(String name, long value) {
        return with(name, value);
    }

    public JsonObject put(String name, boolean value) {
        return with(name, value);
    }

    /** Adds a number with at most three decimals; null if it is infinite or no number. */
    public JsonObject put(String name, double value) {
        return with(name, rounded(value));
    }

    /** Adds the fields that the object has now. */
    public JsonObject put(String name, JsonObject value) {
        return with(name, new LinkedHashMap<>(value.fields));
    }

    /** Adds an array of objects. */
    public <T> JsonObject put(String name, Collection<T> values, Function<T, JsonObject> toJson) {
        return withArray(name, values, value -> toJson.apply(value).fields);
    }

    /** Adds a count; null if it is negative, which stands for an unknown one. */
    public JsonObject putKnown(String name, long count) {
        return count < 0 ? putNull(name) : put(name, count);
    }

    public JsonObject putNull(String name) {
        return with(name, null);
    }

    /** Adds an array of numbers, each like {@link #put(String, double)}. */
    public JsonObject putDecimals(String name, Collection<Double> values) {
        return withArray(name, values, JsonObject::rounded);
    }

    public JsonObject putNumbers(String name, Collection<? extends Number> values) {
        return withArray(name, values, Number::longValue);
    }

    public JsonObject putTexts(String name, Collection<String> values) {
        return with(name, new ArrayList<>(values));
    }

    private <T> JsonObject withArray(String name, Collection<T> values, Function<T, Object> toElement) {
        List<Object> elements = new ArrayList<>(values.size());
        for (T value : values) {
            elements.add(toElement.apply(value));
        }
        return with(name, elements);
    }

    private JsonObject with(String name, Object value) {
        fields.put(name, value);
        return this;
    }

    /** Returns a whole number as a {@code Long}, so that 7.0 is written as 7. */
    private static Number rounded(double value) {
        if (!Double.isFinite(value)) {
            return null;
        }
        double rounded = Math.round(value * 1_000) / 1_000.0;
        if (rounded == Math.rint(rounded)) {
            return (long) rounded;
        }
        return rounded;
    }

    /** Returns a copy in which each string is replaced, at any depth. The names of fields stay. */
    public JsonObject withTexts(UnaryOperator<String> replacement) {
        JsonObject copy = new JsonObject();
        fields.forEach((name, value) -> copy.with(name, withTexts(value, replacement)));
        return copy;
    }

    private static Object withTexts(Object value, UnaryOperator<String> replacement) {
        return switch (value) {
            case String text -> replacement.apply(text);
            case List<?> elements ->
                elements.stream()
                        .map(element -> withTexts(element, replacement))
                        .toList();
            case Map<?, ?> inner -> {
                Map<Object, Object> copy = new LinkedHashMap<>(inner);
                copy.replaceAll((_, field) -> withTexts(field, replacement));
                yield copy;
            }
            case null, default -> value;
        };
    }

    /** The object so far, as JSON in ASCII. */
    public byte[] toBytes() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        CompactJson.write(fields, Generators.FACTORY, bytes);
        return bytes.toByteArray();
    }

    /** The object so far, as JSON. */
    @Override
    public String toString() {
        return new String(toBytes(), StandardCharsets.US_ASCII);
    }

    /** A class of its own, so that an object that is never printed, such as a disabled log line, loads no Jackson. */
    private static final class Generators {
        static final JsonFactory FACTORY = JsonFactory.builder()
                .enable(JsonWriteFeature.ESCAPE_NON_ASCII)
                .disable(JsonWriteFeature.COMBINE_UNICODE_SURROGATES_IN_UTF8, JsonWriteFeature.WRITE_HEX_UPPER_CASE)
                .characterEscapes(new ScriptSafeEscapes())
                .build();
    }

    /** Selects the numeric escape for each control character, and for the characters of HTML's markup. */
    private static final class ScriptSafeEscapes extends CharacterEscapes {
        private static final long serialVersionUID = 1L;

        private final int[] escapes = standardAsciiEscapesForJSON();

        ScriptSafeEscapes() {
            Arrays.fill(escapes, 0, ' ', ESCAPE_STANDARD);
            "<>&\u007f".chars().forEach(character -> escapes[character] = ESCAPE_STANDARD);
        }

        @Override
        public int[] getEscapeCodesForAscii() {
            return escapes;
        }

        @Override
        public SerializableString getEscapeSequence(int character) {
            return null;
        }
    }
}
