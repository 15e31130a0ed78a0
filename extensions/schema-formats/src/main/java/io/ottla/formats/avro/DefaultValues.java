package io.ottla.formats.avro;

import org.apache.avro.Schema;
import org.apache.avro.util.internal.Accessor;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.DecimalNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Converts the default of a field to a tree of Jackson 3. Avro's library holds each default as a tree of Jackson 2. */
final class DefaultValues {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private DefaultValues() {}

    static JsonNode of(Schema.Field field) {
        return converted(Accessor.defaultValue(field));
    }

    private static JsonNode converted(com.fasterxml.jackson.databind.JsonNode value) {
        return switch (value.getNodeType()) {
            case OBJECT -> {
                ObjectNode object = NODES.objectNode();
                value.forEachEntry((name, member) -> object.set(name, converted(member)));
                yield object;
            }
            case ARRAY -> {
                ArrayNode array = NODES.arrayNode();
                value.forEach(element -> array.add(converted(element)));
                yield array;
            }
            case NUMBER ->
                value.isDouble() ? NODES.numberNode(value.doubleValue()) : DecimalNode.valueOf(value.decimalValue());
            case STRING -> NODES.stringNode(value.textValue());
            case BOOLEAN -> NODES.booleanNode(value.booleanValue());
            case NULL -> NODES.nullNode();
            case BINARY, MISSING, POJO -> throw new IllegalArgumentException("JSON has no " + value.getNodeType());
        };
    }
}
