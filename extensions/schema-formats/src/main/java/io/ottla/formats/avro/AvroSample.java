package io.ottla.formats.avro;

import io.ottla.formats.encode.SampleWalk;
import java.util.Base64;
import java.util.Optional;
import org.apache.avro.Schema;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Makes one sample in the form that {@link ValueWriter} reads. */
final class AvroSample {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private static final String A_UUID = "123e4567-e89b-12d3-a456-426614174000";

    private final SampleWalk<Schema> walk = new SampleWalk<>();

    private AvroSample() {}

    static Optional<String> of(Schema root) {
        return SampleWalk.print(() -> new AvroSample().value(root));
    }

    private JsonNode value(Schema type) {
        return walk.enter(type, () -> switch (type.getType()) {
            case NULL -> NODES.nullNode();
            case BOOLEAN -> NODES.booleanNode(false);
            case INT, LONG -> whole(type);
            case FLOAT, DOUBLE -> NODES.numberNode(0.5);
            case STRING -> NODES.stringNode(LogicalValues.logicalType(type).equals("uuid") ? A_UUID : "");
            case BYTES -> bytes(type, 0);
            case FIXED -> bytes(type, type.getFixedSize());
            case ENUM ->
                NODES.stringNode(type.getEnumSymbols().stream().findFirst().orElse(""));
            case UNION ->
                type.getTypes().stream()
                        .filter(branch -> branch.getType() != Schema.Type.NULL && !walk.isInside(branch))
                        .findFirst()
                        .map(this::value)
                        .orElse(NODES.nullNode());
            case RECORD -> record(type);
            case ARRAY ->
                walk.isInside(type.getElementType())
                        ? NODES.arrayNode()
                        : NODES.arrayNode().add(value(type.getElementType()));
            case MAP ->
                walk.isInside(type.getValueType())
                        ? NODES.objectNode()
                        : NODES.objectNode().set("key", value(type.getValueType()));
        });
    }

    private JsonNode record(Schema type) {
        ObjectNode fields = NODES.objectNode();
        type.getFields().forEach(field -> fields.set(field.name(), value(field.schema())));
        return fields;
    }

    private static JsonNode whole(Schema type) {
        return switch (LogicalValues.logicalType(type)) {
            case "date" -> NODES.stringNode("2030-01-31");
            case "time-millis", "time-micros" -> NODES.stringNode("14:30:00");
            case "timestamp-millis", "timestamp-micros", "timestamp-nanos" -> NODES.stringNode("2030-01-31T14:30:00Z");
            case "local-timestamp-millis", "local-timestamp-micros", "local-timestamp-nanos" ->
                NODES.stringNode("2030-01-31T14:30:00");
            default -> NODES.numberNode(0);
        };
    }

    private JsonNode bytes(Schema type, int size) {
        return switch (LogicalValues.logicalType(type)) {
            case "decimal" -> NODES.numberNode(0);
            case "uuid" -> NODES.stringNode(A_UUID);
            case "duration" -> NODES.stringNode("P1M2DT3.500S");
            default -> NODES.stringNode(Base64.getEncoder().encodeToString(new byte[walk.spend(size)]));
        };
    }
}
