package io.ottla.storage.json;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Writes a JSON object, field by field. The text is ASCII, so it survives any encoding. It is safe inside a script
 * element. For use by one thread.
 */
public final class JsonObject {
    private static final int FIRST_PRINTABLE = 0x20;
    private static final int LAST_ASCII = 0x7E;

    private final StringBuilder text = new StringBuilder("{");

    public JsonObject put(String name, String value) {
        return value == null ? putRaw(name, "null") : putQuoted(name, value);
    }

    public JsonObject put(String name, long value) {
        field(name).append(value);
        return this;
    }

    public JsonObject put(String name, boolean value) {
        return putRaw(name, Boolean.toString(value));
    }

    /** Writes a number with at most three decimals; null if it is infinite or no number. */
    public JsonObject put(String name, double value) {
        return putRaw(name, decimal(value));
    }

    /** Writes an array of numbers, each like {@link #put(String, double)}. */
    public JsonObject putDecimals(String name, Collection<Double> values) {
        return putArray(name, values, value -> text.append(decimal(value)));
    }

    private static String decimal(double value) {
        if (!Double.isFinite(value)) {
            return "null";
        }
        double rounded = Math.round(value * 1_000) / 1_000.0;
        return rounded == Math.rint(rounded) ? Long.toString((long) rounded) : Double.toString(rounded);
    }

    public JsonObject put(String name, JsonObject value) {
        return putRaw(name, value.toString());
    }

    /** Writes a count; null if it is negative, which stands for an unknown one. */
    public JsonObject putKnown(String name, long count) {
        return count < 0 ? putNull(name) : put(name, count);
    }

    public JsonObject putNull(String name) {
        return putRaw(name, "null");
    }

    /** Writes an array of objects. */
    public <T> JsonObject put(String name, Collection<T> values, Function<T, JsonObject> toJson) {
        return putArray(name, values, value -> text.append(toJson.apply(value)));
    }

    public JsonObject putNumbers(String name, Collection<? extends Number> values) {
        return putArray(name, values, value -> text.append(value.longValue()));
    }

    public JsonObject putTexts(String name, Collection<String> values) {
        return putArray(name, values, value -> quote(text, value));
    }

    private <T> JsonObject putArray(String name, Collection<T> values, Consumer<T> append) {
        field(name).append('[');
        String separator = "";
        for (T value : values) {
            text.append(separator);
            append.accept(value);
            separator = ",";
        }
        text.append(']');
        return this;
    }

    private JsonObject putQuoted(String name, String value) {
        quote(field(name), value);
        return this;
    }

    private JsonObject putRaw(String name, String json) {
        field(name).append(json);
        return this;
    }

    private StringBuilder field(String name) {
        if (text.length() > 1) {
            text.append(',');
        }
        quote(text, name);
        return text.append(':');
    }

    /** A text as JSON. */
    public static String quoted(String value) {
        StringBuilder out = new StringBuilder();
        quote(out, value);
        return out.toString();
    }

    private static void quote(StringBuilder out, String value) {
        out.append('"');
        for (int index = 0; index < value.length(); index++) {
            char c = value.charAt(index);
            if (c == '"' || c == '\\') {
                out.append('\\').append(c);
            } else if (c < FIRST_PRINTABLE || c > LAST_ASCII || c == '<' || c == '>' || c == '&') {
                escape(out, c);
            } else {
                out.append(c);
            }
        }
        out.append('"');
    }

    private static void escape(StringBuilder out, char c) {
        out.append("\\u");
        for (int shift = 12; shift >= 0; shift -= 4) {
            out.append(Character.forDigit(c >> shift & 0xF, 16));
        }
    }

    /** The object so far, as JSON in ASCII. */
    public byte[] toBytes() {
        return toString().getBytes(StandardCharsets.US_ASCII);
    }

    /** The object so far, as JSON. */
    @Override
    public String toString() {
        return text + "}";
    }
}
