package io.ottla.broker.text.condition;

import io.ottla.broker.text.json.Json;
import io.ottla.broker.text.json.JsonSource;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;

/**
 * Finds the values at a path in JSON. It builds no tree, since the garbage of a million trees would pause the broker.
 * In a text with a syntax error, such as a truncated one, it finds the values before the error.
 */
public final class JsonWalk {
    /** Also reads the usual mistakes of producers, such as Python's {@code NaN}. */
    private static final JsonFactory PARSERS = JsonSource.PARSERS
            .rebuild()
            .enable(
                    JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS,
                    JsonReadFeature.ALLOW_LEADING_ZEROS_FOR_NUMBERS,
                    JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS,
                    JsonReadFeature.ALLOW_BACKSLASH_ESCAPING_ANY_CHARACTER,
                    JsonReadFeature.ALLOW_TRAILING_COMMA)
            .build();

    /** Gets the values at a path. */
    public interface Visitor {
        /** @param isLiteral true for a field or an element of JSON that is no string, such as 17 or true */
        void found(String text, boolean isLiteral);
    }

    /** The meaning of an array at the end of the path. */
    private enum LastArray {
        EACH_ELEMENT,
        ONE_VALUE
    }

    private final String json;
    private final List<String> path;
    private final LastArray lastArray;
    private final Visitor visitor;

    private JsonWalk(String json, List<String> path, LastArray lastArray, Visitor visitor) {
        // Some producers of .NET begin with a byte order mark.
        this.json = json.startsWith("\uFEFF") ? json.substring(1) : json;
        this.path = path;
        this.lastArray = lastArray;
        this.visitor = visitor;
    }

    /**
     * Passes on each value at the path: a string without its quotes and escapes, and all else as it is written. An array
     * stands for each of its elements. A text that is no JSON is the value of the empty path.
     */
    public static void visit(String text, List<String> path, Visitor visitor) {
        JsonWalk walk = new JsonWalk(text, path, LastArray.EACH_ELEMENT, visitor);
        if (path.isEmpty() && !walk.isStringOrArray()) {
            visitor.found(text, false);
        } else {
            walk.run();
        }
    }

    /** Like {@link #visit}, but an array at the end of the path is one value. */
    static void visitWhole(String text, List<String> path, Visitor visitor) {
        if (path.isEmpty()) {
            visitor.found(text, false);
        } else {
            new JsonWalk(text, path, LastArray.ONE_VALUE, visitor).run();
        }
    }

    /** Returns the content of a string in quotes, and any other token unchanged. */
    static String unquoted(String token) {
        if (token.length() < 2 || !token.startsWith("\"") || !token.endsWith("\"")) {
            return token;
        }
        try {
            return (String) Json.value(token);
        } catch (Json.InvalidJsonException wrongEscape) {
            return token.substring(1, token.length() - 1);
        }
    }

    /** False also for a text that only begins like one, such as {@code [INFO] started}. */
    private boolean isStringOrArray() {
        if (!beginsWithOneOf("\"[")) {
            return false;
        }
        try (JsonParser parser = newParser()) {
            parser.nextToken();
            return parser.skipChildren().nextToken() == null;
        } catch (JacksonException _) {
            return false;
        }
    }

    private JsonParser newParser() {
        return PARSERS.createParser(ObjectReadContext.empty(), JsonSource.withoutHalfPairs(json));
    }

    /** Spares most texts that are no JSON the cost of the parser's exception. */
    private boolean beginsWithOneOf(String characters) {
        String stripped = json.stripLeading();
        return !stripped.isEmpty() && characters.indexOf(stripped.charAt(0)) >= 0;
    }

    private void run() {
        if (!beginsWithOneOf("\"[{")) {
            return;
        }
        try (JsonParser parser = newParser()) {
            parser.nextToken();
            value(parser, 0);
        } catch (JacksonException _) {
            // The visitor has the values before the error.
        }
    }

    /** @param step the number of names of the path that lead to the parser's current value */
    private void value(JsonParser parser, int step) {
        boolean isAtEnd = step == path.size();
        if (parser.hasToken(JsonToken.START_ARRAY) && !(isAtEnd && lastArray == LastArray.ONE_VALUE)) {
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                value(parser, step);
            }
        } else if (isAtEnd) {
            boolean isString = parser.hasToken(JsonToken.VALUE_STRING);
            visitor.found(isString ? parser.getString() : JsonSource.takeValue(parser, json), !isString);
        } else if (parser.hasToken(JsonToken.START_OBJECT)) {
            for (String name = parser.nextName(); name != null; name = parser.nextName()) {
                parser.nextToken();
                if (name.equals(path.get(step))) {
                    value(parser, step + 1);
                } else {
                    parser.skipChildren();
                }
            }
        }
    }
}
