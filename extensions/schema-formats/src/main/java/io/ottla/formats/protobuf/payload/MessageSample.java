package io.ottla.formats.protobuf.payload;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.ottla.formats.encode.SampleWalk;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Makes one sample in the form that {@link MessageWriter} reads. It has the first field of each oneof. */
final class MessageSample {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private final SampleWalk<Descriptor> walk = new SampleWalk<>();

    private MessageSample() {}

    static Optional<String> of(Descriptor type) {
        return SampleWalk.print(() -> new MessageSample().message(type));
    }

    private JsonNode message(Descriptor type) {
        return walk.enter(
                type,
                () -> WellKnown.of(type).map(kind -> wellKnown(kind, type)).orElseGet(() -> fields(type)));
    }

    private JsonNode wellKnown(WellKnown kind, Descriptor type) {
        return switch (kind) {
            case TIMESTAMP -> NODES.stringNode("2030-01-31T14:30:00Z");
            case DURATION -> NODES.stringNode("1.5s");
            case FIELD_MASK -> NODES.stringNode("");
            case WRAPPER -> single(type.getFields().getFirst());
            case ANY, STRUCT -> type.getName().equals("ListValue") ? NODES.arrayNode() : NODES.objectNode();
        };
    }

    private JsonNode fields(Descriptor type) {
        ObjectNode fields = NODES.objectNode();
        for (FieldDescriptor field : type.getFields()) {
            walk.step();
            boolean isChosen = field.getContainingOneof() == null
                    || field.getContainingOneof().getField(0) == field;
            boolean isCycle =
                    field.getJavaType() == FieldDescriptor.JavaType.MESSAGE && walk.isInside(field.getMessageType());
            if (field.isMapField()) {
                fields.putObject(field.getName());
            } else if (isChosen && !isCycle) {
                fields.set(
                        field.getName(), field.isRepeated() ? NODES.arrayNode().add(single(field)) : single(field));
            }
        }
        return fields;
    }

    private JsonNode single(FieldDescriptor field) {
        return switch (field.getJavaType()) {
            case INT, LONG -> NODES.numberNode(0);
            case FLOAT, DOUBLE -> NODES.numberNode(0.5);
            case BOOLEAN -> NODES.booleanNode(false);
            case STRING, BYTE_STRING -> NODES.stringNode("");
            case ENUM -> {
                String name = field.getEnumType().getValues().getFirst().getName();
                walk.spend(name.length());
                yield NODES.stringNode(name);
            }
            case MESSAGE -> message(field.getMessageType());
        };
    }
}
