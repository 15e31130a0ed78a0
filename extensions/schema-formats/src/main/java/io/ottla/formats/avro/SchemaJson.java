package io.ottla.formats.avro;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.registry.format.Footprint;
import io.ottla.registry.format.InvalidSchemaException;
import io.ottla.registry.format.Limits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.TreeMap;

/**
 * Reads the JSON of a schema. It may have comments, as in Avro's own parser. The tree is one of Jackson 2, since Avro's
 * library keeps parts of it as defaults and properties.
 */
final class SchemaJson {
    /** A level of records takes four: the record, its fields, one field and a union. The fifth is for defaults. */
    private static final int LEVELS_MAX = 5 * Limits.NESTING_MAX;

    private static final int OBJECT_BYTES = 140;
    private static final int TOKEN_BYTES = 80;
    private static final int PRINTED_CHARACTER_BYTES = 8;

    private static final String BYTE_ORDER_MARK = "\uFEFF";

    private static final ObjectMapper MAPPER = new ObjectMapper(JsonFactory.builder()
            .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS)
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .streamReadConstraints(
                    StreamReadConstraints.builder().maxNestingDepth(LEVELS_MAX).build())
            .build());

    private static final JsonNodeFactory SORTING = new JsonNodeFactory() {
        @Override
        public ObjectNode objectNode() {
            return new ObjectNode(this, new TreeMap<>());
        }
    };

    private SchemaJson() {}

    /** Counts the heap of a text's tree. Any part of it may stay in the schema, as a default or a property. */
    static void count(String text, Footprint footprint) {
        footprint.keep((long) Character.BYTES * text.length());
        footprint.borrow((long) PRINTED_CHARACTER_BYTES * text.length());
        try (JsonParser parser = parserOf(text)) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                int bytes = token.isStructEnd() ? 0 : token == JsonToken.START_OBJECT ? OBJECT_BYTES : TOKEN_BYTES;
                footprint.keep(bytes);
                footprint.borrow(bytes);
            }
        } catch (IOException reportedByRead) {
            // The tree ends at the fault too.
        }
    }

    private static JsonParser parserOf(String text) throws IOException {
        return MAPPER.createParser(text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text);
    }

    static JsonNode read(String text, Order order) throws InvalidSchemaException {
        try (JsonParser parser = parserOf(text)) {
            return read(parser, order);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    private static JsonNode read(JsonParser parser, Order order) throws IOException, InvalidSchemaException {
        try {
            JsonNode tree = MAPPER.reader(order == Order.SORTED ? SORTING : JsonNodeFactory.instance)
                    .readTree(parser);
            if (tree == null) {
                throw new InvalidSchemaException("its text is empty");
            }
            if (parser.nextToken() != null) {
                throw notJson(parser.currentTokenLocation(), "more text follows the schema");
            }
            return tree;
        } catch (JsonProcessingException malformed) {
            if (parser.getParsingContext().getNestingDepth() > LEVELS_MAX) {
                throw Layout.tooDeep();
            }
            // Jackson goes on with a second location, or with the names of its settings.
            String cause = malformed.getOriginalMessage()
                    .split(" \\((start marker |for \\w+ starting |\\d+, from `)|: enable `", 2)[0];
            throw notJson(parser.currentLocation(), cause);
        }
    }

    private static InvalidSchemaException notJson(JsonLocation location, String cause) {
        return new InvalidSchemaException("its JSON is wrong at line " + location.getLineNr() + ", column "
                + location.getColumnNr() + ": " + Place.cut(cause));
    }
}
