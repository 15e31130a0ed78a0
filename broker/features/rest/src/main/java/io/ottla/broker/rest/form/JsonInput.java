package io.ottla.broker.rest.form;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Reads the JSON of a request as a stream of tokens. A method that reads a value begins at the value's first token, and
 * ends at its last. A value of the wrong type is a {@link Problem}, and wrong syntax is a {@link JacksonException}.
 */
final class JsonInput implements AutoCloseable {
    /** For the records and their headers together. Each takes far more heap than its JSON. */
    static final int ELEMENTS_MAX = 20_000;

    private static final JsonFactory FACTORY =
            JsonFactory.builder().disable(JsonFactory.Feature.CHARSET_DETECTION).build();

    private final JsonParser parser;
    private final int codeOfMistakes;
    private int elements;

    /** @param codeOfMistakes the code for valid JSON that has the wrong form */
    JsonInput(ByteBuffer json, int codeOfMistakes) {
        this.parser = FACTORY.createParser(
                ObjectReadContext.empty(), json.array(), json.arrayOffset() + json.position(), json.remaining());
        this.codeOfMistakes = codeOfMistakes;
    }

    /** Reads a body that is exactly one value. */
    static <T> T whole(ByteBuffer json, int codeOfMistakes, Function<JsonInput, T> reader) {
        try (JsonInput in = new JsonInput(json, codeOfMistakes)) {
            if (!in.hasNextValue()) {
                throw emptyBody();
            }
            T result = reader.apply(in);
            if (in.hasNextValue()) {
                throw in.mistake("The body must be a single object");
            }
            return result;
        } catch (JacksonException e) {
            throw malformed(e);
        }
    }

    static Problem emptyBody() {
        return new Problem(Problem.INVALID, "The body is empty");
    }

    static Problem malformed(JacksonException cause) {
        return new Problem(Problem.MALFORMED, "The body is not valid JSON: " + cause.getOriginalMessage());
    }

    /** Moves to the next value at the top level. Skips the rest of the present one, as after a mistake. */
    boolean hasNextValue() {
        skipRest();
        return parser.nextToken() != null;
    }

    void skipRest() {
        while (!parser.streamReadContext().inRoot()) {
            parser.nextToken();
        }
    }

    /** Reads an object, and passes on the name of each field that is not null. The consumer reads the field's value. */
    void fields(String what, Consumer<String> reader) {
        if (!parser.hasToken(JsonToken.START_OBJECT)) {
            throw mistake(what + " must be an object");
        }
        // The parser could find repeated names too, but would keep all names inside a record's data for that.
        Set<String> seen = new HashSet<>();
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            if (parser.nextToken() != JsonToken.VALUE_NULL) {
                if (!seen.add(name)) {
                    throw mistake("The field \"" + name + "\" is given twice");
                }
                reader.accept(name);
            }
        }
    }

    <T> List<T> list(Function<JsonInput, T> reader) {
        require(JsonToken.START_ARRAY, "an array");
        List<T> all = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            if (++elements > ELEMENTS_MAX) {
                throw new Problem(
                        Problem.TOO_LARGE, "A request has at most " + ELEMENTS_MAX + " records and headers together");
            }
            all.add(reader.apply(this));
        }
        return all;
    }

    String text() {
        require(JsonToken.VALUE_STRING, "a string");
        return parser.getString();
    }

    /** Reads a number from 0 up. Like Confluent's proxy, it takes the digits in a string too. */
    int number() {
        try {
            int number = Integer.parseInt(parser.getString());
            if (number >= 0) {
                return number;
            }
        } catch (NumberFormatException other) {
            // The mistake below names the field.
        }
        throw mistake("\"" + fieldName() + "\" must be a whole number from 0 to " + Integer.MAX_VALUE);
    }

    Datum datum() {
        if (parser.hasToken(JsonToken.VALUE_STRING)) {
            return new Datum.Text(parser.getString());
        }
        return new Datum.Compound(written(this::copyValue));
    }

    /** Numbers keep their digits, since a double would round them. */
    private void copyValue(JsonGenerator out) {
        int depth = 0;
        do {
            JsonToken token = parser.currentToken();
            if (token.isNumeric()) {
                out.writeNumber(parser.getString());
            } else {
                out.copyCurrentEvent(parser);
            }
            depth += token.isStructStart() ? 1 : token.isStructEnd() ? -1 : 0;
        } while (depth > 0 && parser.nextToken() != null);
    }

    /** Returns a text as a string of JSON. */
    static ByteBuffer quoted(String text) {
        return written(out -> out.writeString(text));
    }

    private static ByteBuffer written(Consumer<JsonGenerator> writing) {
        var bytes = new ByteArrayOutputStream();
        try (JsonGenerator out = FACTORY.createGenerator(ObjectWriteContext.empty(), bytes)) {
            writing.accept(out);
        }
        return ByteBuffer.wrap(bytes.toByteArray());
    }

    private void require(JsonToken token, String what) {
        if (!parser.hasToken(token)) {
            throw mistake("\"" + fieldName() + "\" must be " + what);
        }
    }

    private String fieldName() {
        return parser.currentName();
    }

    /** A field that is ignored would lose data without a word, as would headers in v2. */
    Problem unknownField(String known) {
        return mistake("The field \"" + fieldName() + "\" is unknown. The fields here are " + known);
    }

    Problem mistake(String message) {
        return new Problem(codeOfMistakes, message);
    }

    @Override
    public void close() {
        parser.close();
    }
}
