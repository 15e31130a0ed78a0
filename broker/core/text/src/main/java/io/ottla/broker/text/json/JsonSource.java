package io.ottla.broker.text.json;

import io.ottla.broker.text.json.Json.InvalidJsonException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.TokenStreamContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Returns the parts of a JSON text as they are written, so that numbers keep their digits and strings their escapes.
 * For example, the member {@code a} of <code>{"a": 1.50}</code> is the text {@code 1.50}.
 */
public final class JsonSource {
    /** The most levels of objects and arrays in a text. */
    private static final int DEPTH_MAX = 1_000;

    /** An escaped backslash, the escapes of a surrogate pair, or in group 1 the escape of half a pair. */
    private static final Pattern SURROGATE_ESCAPES =
            Pattern.compile("\\\\(?:\\\\|u(?i:d[89ab]\\w\\w)\\\\u(?i:d[c-f]\\w\\w)|(u(?i:d[89a-f])\\p{XDigit}{2}))");

    /**
     * The strict parsers. They share no table of names, which untrusted texts could fill. Callers limit the length of
     * the whole text, so a single token needs no limit.
     */
    public static final JsonFactory PARSERS = JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(DEPTH_MAX)
                    .maxNameLength(Integer.MAX_VALUE)
                    .maxStringLength(Integer.MAX_VALUE)
                    .maxNumberLength(Integer.MAX_VALUE)
                    .build())
            .build();

    /**
     * A number in a text.
     *
     * @param pointer the JSON Pointer (RFC 6901) of the number, such as {@code /items/0/price}
     * @param start the index of the number's first character in the text
     */
    public record WrittenNumber(String pointer, int start, String text) {}

    private JsonSource() {}

    static JsonParser parserOf(String json) {
        return PARSERS.createParser(ObjectReadContext.empty(), withoutHalfPairs(json));
    }

    /**
     * Replaces each escaped half of a surrogate pair by the escape of U+FFFD, since Jackson refuses a name with such a
     * half. The length stays the same, so the positions of a parser hold for the given text too.
     */
    public static String withoutHalfPairs(String json) {
        if (!json.contains("\\ud") && !json.contains("\\uD")) {
            return json;
        }
        return SURROGATE_ESCAPES.matcher(json).replaceAll(escape -> escape.group(1) == null ? "$0" : "\\\\uFFFD");
    }

    /**
     * Returns the text of each member's value, by the member's name.
     *
     * @throws InvalidJsonException unless the text is one object whose members have distinct names
     */
    public static Map<String, String> members(String json) throws InvalidJsonException {
        try (JsonParser parser = parserOf(json)) {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                throw new InvalidJsonException();
            }
            Map<String, String> members = restOfMembers(parser, json);
            if (parser.nextToken() != null) {
                throw new InvalidJsonException();
            }
            return members;
        } catch (JacksonException _) {
            throw new InvalidJsonException();
        }
    }

    private static Map<String, String> restOfMembers(JsonParser parser, String json) throws InvalidJsonException {
        Map<String, String> members = new LinkedHashMap<>();
        TokenStreamContext object = parser.streamReadContext();
        try {
            for (String name = parser.nextName(); name != null; name = parser.nextName()) {
                parser.nextToken();
                if (members.put(name, takeValue(parser, json)) != null) {
                    throw new InvalidJsonException();
                }
            }
            return members;
        } catch (JacksonException _) {
            boolean isBetweenMembers = members.containsKey(object.currentName());
            throw new InvalidJsonException(isBetweenMembers ? null : object.currentName());
        }
    }

    /** Returns the text of the value that begins at the parser's current token, and moves to the value's last token. */
    public static String takeValue(JsonParser parser, String json) {
        int start = startOfToken(parser);
        parser.skipChildren();
        parser.finishToken();
        return json.substring(start, (int) parser.currentLocation().getCharOffset())
                .stripTrailing();
    }

    /** Returns the text without the blanks between its tokens. */
    public static String compact(String json) throws InvalidJsonException {
        StringBuilder compact = new StringBuilder();
        try (JsonParser parser = parserOf(json)) {
            int start = 0;
            while (parser.nextToken() != null) {
                int next = startOfToken(parser);
                compact.append(withoutBlanks(json.substring(start, next)));
                start = next;
            }
            return compact.append(withoutBlanks(json.substring(start))).toString();
        } catch (JacksonException _) {
            throw new InvalidJsonException();
        }
    }

    /** @param piece one token, and the comma or colon after the token if there is one */
    private static String withoutBlanks(String piece) {
        String stripped = piece.strip();
        int last = stripped.length() - 1;
        return stripped.endsWith(",") || stripped.endsWith(":")
                ? stripped.substring(0, last).strip() + stripped.charAt(last)
                : stripped;
    }

    /** Returns the numbers in their order; none if the text is not valid. */
    public static List<WrittenNumber> numbers(String json) {
        List<WrittenNumber> numbers = new ArrayList<>();
        try (JsonParser parser = parserOf(json)) {
            while (parser.nextToken() != null) {
                if (parser.currentToken().isNumeric()) {
                    String pointer = parser.streamReadContext().pathAsPointer().toString();
                    numbers.add(new WrittenNumber(pointer, startOfToken(parser), parser.getString()));
                }
            }
            return List.copyOf(numbers);
        } catch (JacksonException _) {
            return List.of();
        }
    }

    private static int startOfToken(JsonParser parser) {
        return (int) parser.currentTokenLocation().getCharOffset();
    }
}
