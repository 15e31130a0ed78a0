package io.ottla.broker.text.json;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * Reads untrusted JSON (RFC 8259). Objects become maps, and arrays become lists. An integer becomes a {@code Long} if
 * it fits, and any other number a {@code Double}; {@link JsonSource} has the exact digits.
 *
 * <p>A text is refused if an object has a name twice, or if a value lies within more than {@value #DEPTH_MAX} objects
 * and arrays. The caller limits the length of the text.
 */
public final class Json {
    private static final int DEPTH_MAX = 20;

    /** An escaped backslash, or the escape of a surrogate with its digits in group 1. */
    private static final Pattern SURROGATE_ESCAPE = Pattern.compile("\\\\(?:\\\\|u([dD][89a-fA-F]\\p{XDigit}{2}))");

    private Json() {}

    /** The text is not the expected JSON. The message quotes nothing of the text, which may have secrets. */
    public static final class InvalidJsonException extends Exception {
        private static final long serialVersionUID = 1L;

        /** May be null. */
        private final String member;

        public InvalidJsonException() {
            this(null);
        }

        InvalidJsonException(String member) {
            super("no valid JSON object", null, false, false);
            this.member = member;
        }

        /** The name of the member with the invalid value, if {@link JsonSource#members} has found one. */
        public Optional<String> member() {
            return Optional.ofNullable(member);
        }
    }

    /** Reads a text that is exactly one object. */
    @SuppressWarnings("unchecked")
    public static Map<String, Object> object(String text) throws InvalidJsonException {
        if (value(text) instanceof Map<?, ?> object) {
            return (Map<String, Object>) object;
        }
        throw new InvalidJsonException();
    }

    /** Reads a text that is exactly one value of any type. Returns null for JSON's null. */
    public static Object value(String text) throws InvalidJsonException {
        try (JsonParser parser = JsonSource.parserOf(withPlainSurrogates(text))) {
            parser.nextToken();
            Object value = currentValue(parser, 0);
            if (parser.nextToken() != null) {
                throw new InvalidJsonException();
            }
            return value;
        } catch (JacksonException _) {
            throw new InvalidJsonException();
        }
    }

    /**
     * Replaces the escape of each surrogate by the surrogate itself. Jackson refuses a name with an escaped half of a
     * pair, but the RFC allows such names, and a schema registry may have stored them.
     */
    private static String withPlainSurrogates(String json) {
        if (json.indexOf('\\') < 0) {
            return json;
        }
        return SURROGATE_ESCAPE
                .matcher(json)
                .replaceAll(escape ->
                        escape.group(1) == null ? "$0" : Character.toString(HexFormat.fromHexDigits(escape.group(1))));
    }

    private static Object currentValue(JsonParser parser, int depth) throws InvalidJsonException {
        if (depth > DEPTH_MAX || !parser.hasCurrentToken()) {
            throw new InvalidJsonException();
        }
        return switch (parser.currentToken()) {
            case START_OBJECT -> restOfObject(parser, depth);
            case START_ARRAY -> restOfArray(parser, depth);
            case VALUE_STRING -> parser.getString();
            case VALUE_NUMBER_INT -> integer(parser.getString());
            case VALUE_NUMBER_FLOAT -> Double.valueOf(parser.getString());
            case VALUE_TRUE, VALUE_FALSE -> parser.getBooleanValue();
            case VALUE_NULL -> null;
            default -> throw new InvalidJsonException();
        };
    }

    private static Map<String, Object> restOfObject(JsonParser parser, int depth) throws InvalidJsonException {
        Map<String, Object> object = new LinkedHashMap<>();
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            if (object.containsKey(name)) {
                throw new InvalidJsonException();
            }
            parser.nextToken();
            object.put(name, currentValue(parser, depth + 1));
        }
        return object;
    }

    private static List<Object> restOfArray(JsonParser parser, int depth) throws InvalidJsonException {
        List<Object> array = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            array.add(currentValue(parser, depth + 1));
        }
        return array;
    }

    /** Avoids a {@code BigInteger}, whose parsing time grows faster than the number of digits. */
    private static Number integer(String digits) {
        try {
            return Long.valueOf(digits);
        } catch (NumberFormatException _) {
            return Double.valueOf(digits);
        }
    }
}
