package io.ottla.formats.json;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Makes schemas of draft 2020-12 and values from a small world, so that they often meet. No schema has a default. */
final class RandomJson {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final List<String> NAMES = List.of("a", "b", "ab", "c");
    private static final List<String> NUMBERS = List.of("0.5", "1", "2", "3", "1.5", "0", "-1", "4");
    private static final List<String> TYPES =
            List.of("null", "boolean", "integer", "number", "string", "array", "object");
    private static final List<String> PATTERNS = List.of("^a", "^b", "b$", ".*", "^ab?");
    private static final List<String> KEYWORDS = List.of(("type type type enum const minimum maximum exclusiveMinimum"
                    + " exclusiveMaximum multipleOf minLength maxLength minItems maxItems minProperties maxProperties pattern"
                    + " required required dependentRequired properties properties properties patternProperties"
                    + " dependentSchemas additionalProperties additionalProperties propertyNames items prefixItems contains"
                    + " minContains maxContains unevaluatedProperties unevaluatedItems allOf anyOf anyOf oneOf oneOf not if if")
            .split(" "));

    private final Random random;

    RandomJson(Random random) {
        this.random = random;
    }

    ObjectNode schema() {
        return object(3).put("$schema", "https://json-schema.org/draft/2020-12/schema");
    }

    /** Returns a copy in which one or two subschemas have gained, lost or changed a keyword. */
    ObjectNode changed(ObjectNode schema) {
        ObjectNode copy = schema.deepCopy();
        for (int i = random.nextInt(2); i < 2; i++) {
            List<ObjectNode> subschemas = new ArrayList<>();
            collect(copy, subschemas);
            ObjectNode target = pick(subschemas);
            List<String> present = target.propertyStream()
                    .map(Map.Entry::getKey)
                    .filter(KEYWORDS::contains)
                    .toList();
            switch (present.isEmpty() ? 0 : random.nextInt(3)) {
                case 0 -> set(target, pick(KEYWORDS), 1);
                case 1 -> set(target, pick(present), 1);
                default -> target.remove(pick(present));
            }
        }
        return copy;
    }

    JsonNode value(int depth) {
        int kind = random.nextInt(depth == 0 ? 2 : 5);
        if (kind < 2) {
            return scalar();
        }
        ArrayNode array = NODES.arrayNode();
        ObjectNode object = NODES.objectNode();
        for (int i = random.nextInt(4); i > 0; i--) {
            JsonNode inner = value(depth - 1);
            array.add(inner);
            object.set(pick(NAMES), inner);
        }
        return kind == 2 ? array : object;
    }

    private JsonNode scalar() {
        return switch (random.nextInt(6)) {
            case 0 -> NODES.nullNode();
            case 1 -> NODES.booleanNode(random.nextBoolean());
            case 2, 3 -> NODES.stringNode(pick(NAMES));
            default -> NODES.numberNode(new BigDecimal(pick(NUMBERS)));
        };
    }

    private static void collect(JsonNode schema, List<ObjectNode> found) {
        if (schema instanceof ObjectNode object) {
            found.add(object);
            object.forEachEntry((keyword, value) -> {
                boolean hasSeveral = value.isArray() || keyword.matches("properties|patternProperties|dependent.*");
                (hasSeveral ? value.valueStream() : Stream.of(value)).forEach(inner -> collect(inner, found));
            });
        }
    }

    private ObjectNode object(int depth) {
        ObjectNode schema = NODES.objectNode();
        for (int i = random.nextInt(3); i < 3; i++) {
            set(schema, depth == 0 ? pick(KEYWORDS.subList(0, KEYWORDS.indexOf("properties"))) : pick(KEYWORDS), depth);
        }
        return schema;
    }

    private JsonNode subschema(int depth) {
        return random.nextInt(6) == 0 ? NODES.booleanNode(random.nextInt(3) == 0) : object(random.nextInt(depth));
    }

    /** The schema of a property or an item may lead back to the top. */
    private JsonNode part(int depth) {
        return random.nextInt(6) == 0 ? NODES.objectNode().put("$ref", "#") : subschema(depth);
    }

    private void set(ObjectNode schema, String keyword, int depth) {
        schema.set(
                keyword,
                switch (keyword) {
                    case "type" ->
                        random.nextBoolean()
                                ? NODES.stringNode(pick(TYPES))
                                : several(() -> NODES.stringNode(pick(TYPES)));
                    case "enum" -> several(this::scalar);
                    case "const" -> scalar();
                    case "minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum" ->
                        NODES.numberNode(new BigDecimal(pick(NUMBERS)));
                    case "multipleOf" -> NODES.numberNode(new BigDecimal(pick(NUMBERS.subList(0, 5))));
                    case "pattern" -> NODES.stringNode(pick(PATTERNS));
                    case "required" -> NODES.arrayNode().add(pick(NAMES));
                    case "dependentRequired" ->
                        named(NAMES, () -> NODES.arrayNode().add(pick(NAMES)));
                    case "properties" -> named(NAMES, () -> part(depth));
                    case "patternProperties" -> named(PATTERNS, () -> part(depth));
                    case "dependentSchemas" -> named(NAMES, () -> subschema(depth));
                    case "additionalProperties", "items", "contains", "unevaluatedProperties", "unevaluatedItems" ->
                        random.nextInt(3) == 0 ? NODES.booleanNode(false) : part(depth);
                    case "prefixItems" -> several(() -> part(depth));
                    case "allOf", "anyOf", "oneOf" -> several(() -> subschema(depth));
                    case "not", "if", "propertyNames" -> subschema(depth);
                    default -> NODES.numberNode(random.nextInt(3));
                });
        if (keyword.equals("if")) {
            schema.set("then", subschema(depth));
            schema.set("else", subschema(depth));
        }
    }

    private JsonNode several(Supplier<JsonNode> element) {
        return NODES.arrayNode()
                .addAll(Stream.generate(element).limit(random.nextInt(1, 4)).toList());
    }

    private JsonNode named(List<String> names, Supplier<JsonNode> member) {
        ObjectNode object = NODES.objectNode();
        several(member).forEach(value -> object.set(pick(names), value));
        return object;
    }

    private <T> T pick(List<T> options) {
        return options.get(random.nextInt(options.size()));
    }
}
