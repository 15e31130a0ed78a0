package io.ottla.formats.json.text;

import io.ottla.registry.format.Footprint;
import io.ottla.registry.format.Limits;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.DecimalNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Reads texts that are exactly one JSON value, after an optional byte order mark. */
public final class JsonText {
    private static final int DIGITS_MAX = 1_000;
    private static final int EXPONENT_MAX = 999_999_999;
    private static final int LONG_DIGITS = 18;
    private static final int OBJECT_BYTES = 110;
    private static final int TOKEN_BYTES = 110;
    private static final int PRINTED_CHARACTER_BYTES = 8;
    private static final char BYTE_ORDER_MARK = 0xFEFF;
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    /** The part of Jackson's messages that is about its own settings. */
    private static final Pattern ADVICE = Pattern.compile(
            "( \\(start marker| \\(for \\w+ starting|: enable `| \\(not recognized as one| \\(consider).*");

    private static final JsonFactory FACTORY = JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNameLength(Integer.MAX_VALUE)
                    .maxNumberLength(Integer.MAX_VALUE)
                    .build())
            .build();

    private interface Reading<T> {
        T from(JsonParser parser) throws BadJsonException;
    }

    /** What a text is read as. */
    private enum Use {
        SCHEMA,
        RECORD,
        INPUT
    }

    private JsonText() {}

    /** Reads a schema. Of two members with the same name the last counts, as in other registries. */
    public static JsonNode read(String text) throws BadJsonException {
        return whole(CharBuffer.wrap(text.toCharArray()), parser -> tree(parser, Use.SCHEMA));
    }

    /** Counts the heap of a schema's tree. Any part of it may stay in a rule, and the schema is printed from a second tree. */
    public static void count(String text, Footprint footprint) throws BadJsonException {
        footprint.keep(2L * Character.BYTES * text.length());
        footprint.borrow((long) PRINTED_CHARACTER_BYTES * text.length());
        whole(CharBuffer.wrap(text.toCharArray()), parser -> {
            do {
                checkNesting(parser);
                JsonToken token = parser.currentToken();
                int bytes = token.isStructEnd() ? 0 : token == JsonToken.START_OBJECT ? OBJECT_BYTES : TOKEN_BYTES;
                footprint.keep(bytes);
                footprint.borrow(bytes);
            } while (!parser.streamReadContext().inRoot() && parser.nextToken() != null);
            return null;
        });
    }

    /** Reads a record. A repeated name is refused, since consumers differ on which of its values counts. */
    public static JsonNode read(ByteBuffer payload) throws BadJsonException {
        return whole(decode(payload), parser -> tree(parser, Use.RECORD));
    }

    /** Reads the input of an encoder like a record. A zero keeps its sign, as in the binary formats. */
    public static JsonNode readInput(String text) throws BadJsonException {
        return whole(charactersOf(text), parser -> tree(parser, Use.INPUT));
    }

    private static CharBuffer charactersOf(String text) throws BadJsonException {
        checkLength(text.length());
        return CharBuffer.wrap(text.toCharArray());
    }

    /** Returns a record without its blanks. Numbers stay as they are written. */
    public static String oneLine(ByteBuffer payload) throws BadJsonException {
        return oneLine(decode(payload));
    }

    public static String oneLine(String text) throws BadJsonException {
        return oneLine(charactersOf(text));
    }

    private static String oneLine(CharBuffer text) throws BadJsonException {
        String line = Printing.printable(whole(text, JsonText::copy));
        checkLength(line.length());
        return line;
    }

    private static CharBuffer decode(ByteBuffer payload) throws BadJsonException {
        int bytesOfCharacterMax = 3;
        checkLength(payload.remaining() / bytesOfCharacterMax);
        try {
            CharBuffer text = StandardCharsets.UTF_8.newDecoder().decode(payload.duplicate());
            checkLength(text.length());
            return text;
        } catch (CharacterCodingException malformed) {
            throw BadJsonException.malformed("is not UTF-8");
        }
    }

    private static void checkLength(int characters) throws BadJsonException {
        if (characters > Limits.JSON_LENGTH_MAX) {
            throw BadJsonException.pastLimit("has more than " + Limits.JSON_LENGTH_MAX + " characters");
        }
    }

    private static <T> T whole(CharBuffer text, Reading<T> reading) throws BadJsonException {
        int start = !text.isEmpty() && text.get(0) == BYTE_ORDER_MARK ? 1 : 0;
        try (JsonParser parser =
                FACTORY.createParser(ObjectReadContext.empty(), text.array(), start, text.length() - start)) {
            if (parser.nextToken() == null) {
                throw BadJsonException.malformed("is empty");
            }
            T result = reading.from(parser);
            if (parser.nextToken() != null) {
                throw notJson(parser.currentTokenLocation(), "A second value follows the first");
            }
            return result;
        } catch (JacksonException malformed) {
            throw notJson(
                    malformed.getLocation(),
                    ADVICE.matcher(malformed.getOriginalMessage()).replaceFirst(""));
        }
    }

    private static BadJsonException notJson(TokenStreamLocation at, String cause) {
        String place = at == null ? "" : " at line " + at.getLineNr() + ", column " + at.getColumnNr();
        return BadJsonException.malformed("is not JSON" + place + ": " + Printing.printable(cause));
    }

    private static JsonNode tree(JsonParser parser, Use use) throws BadJsonException {
        checkNesting(parser);
        JsonToken token = parser.currentToken();
        if (token == JsonToken.START_OBJECT) {
            ObjectNode object = NODES.objectNode();
            for (String name = parser.nextName(); name != null; name = parser.nextName()) {
                parser.nextToken();
                if (object.replace(name, tree(parser, use)) != null && use != Use.SCHEMA) {
                    throw BadJsonException.malformed("has the property " + Printing.quoted(name) + " twice");
                }
            }
            return object;
        }
        if (token == JsonToken.START_ARRAY) {
            ArrayNode array = NODES.arrayNode();
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                array.add(tree(parser, use));
            }
            return array;
        }
        if (token.isNumeric()) {
            JsonNode number = number(parser);
            boolean isNegativeZero = use == Use.INPUT
                    && number.decimalValue().signum() == 0
                    && parser.getString().startsWith("-");
            return isNegativeZero ? NODES.numberNode(-0.0) : number;
        }
        if (token.isBoolean()) {
            return NODES.booleanNode(token == JsonToken.VALUE_TRUE);
        }
        return token == JsonToken.VALUE_NULL ? NODES.nullNode() : NODES.stringNode(parser.getString());
    }

    private static JsonNode number(JsonParser parser) throws BadJsonException {
        if (parser.currentToken() == JsonToken.VALUE_NUMBER_INT && parser.getStringLength() <= LONG_DIGITS) {
            return NODES.numberNode(parser.getLongValue());
        }
        if (parser.getStringLength() > 2 * DIGITS_MAX) {
            throw hugeNumber();
        }
        try {
            BigDecimal number = new BigDecimal(parser.getString());
            if (number.precision() > DIGITS_MAX || Math.abs(number.precision() - 1L - number.scale()) > EXPONENT_MAX) {
                throw hugeNumber();
            }
            return DecimalNode.valueOf(number);
        } catch (NumberFormatException overflow) {
            throw hugeNumber();
        }
    }

    private static BadJsonException hugeNumber() {
        return BadJsonException.pastLimit(
                "has a number with more than " + DIGITS_MAX + " digits, or with an exponent past " + EXPONENT_MAX);
    }

    private static String copy(JsonParser parser) throws BadJsonException {
        StringWriter line = new StringWriter();
        try (JsonGenerator out = FACTORY.createGenerator(ObjectWriteContext.empty(), line)) {
            do {
                checkNesting(parser);
                if (parser.currentToken().isNumeric()) {
                    out.writeNumber(parser.getString());
                } else {
                    out.copyCurrentEvent(parser);
                }
            } while (!parser.streamReadContext().inRoot() && parser.nextToken() != null);
        }
        return line.toString();
    }

    private static void checkNesting(JsonParser parser) throws BadJsonException {
        if (parser.streamReadContext().getNestingDepth() > Limits.NESTING_MAX) {
            throw BadJsonException.pastLimit("has more than " + Limits.NESTING_MAX + " levels");
        }
    }
}
