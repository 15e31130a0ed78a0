package io.ottla.formats.protobuf.payload;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.ottla.formats.protobuf.model.Fields;
import io.ottla.registry.format.Field;
import java.util.List;
import java.util.Optional;

/** Describes the fields of a message in the form that {@link MessageWriter} reads. */
final class MessageFields {
    private MessageFields() {}

    static List<Field> of(Descriptor type) {
        return type.getFields().stream()
                .map(field -> new Field(
                        Fields.nameInJson(field),
                        field.getName(),
                        field.isRepeated() ? Field.Type.JSON : typeOf(field),
                        Field.Absence.of(false, !field.isRequired()),
                        impliedBy(field)))
                .toList();
    }

    private static Field.Type typeOf(FieldDescriptor field) {
        return switch (field.getJavaType()) {
            case INT, LONG -> Field.Type.INTEGER;
            case FLOAT, DOUBLE -> Field.Type.NUMBER;
            case BOOLEAN -> Field.Type.BOOLEAN;
            case STRING, BYTE_STRING, ENUM -> Field.Type.TEXT;
            case MESSAGE ->
                WellKnown.of(field.getMessageType())
                        .map(kind -> switch (kind) {
                            case TIMESTAMP, DURATION, FIELD_MASK -> Field.Type.TEXT;
                            case WRAPPER ->
                                typeOf(field.getMessageType().getFields().getFirst());
                            case ANY, STRUCT -> Field.Type.JSON;
                        })
                        .orElse(Field.Type.JSON);
        };
    }

    /** Producers leave out a field without presence if it is 0, false or empty. */
    private static Optional<String> impliedBy(FieldDescriptor field) {
        if (field.isRepeated()) {
            return Optional.of(field.isMapField() ? "{}" : "[]");
        }
        if (field.hasPresence()) {
            return Optional.empty();
        }
        return Optional.of(
                switch (field.getJavaType()) {
                    case INT, LONG, FLOAT, DOUBLE -> "0";
                    case BOOLEAN -> "false";
                    case STRING, BYTE_STRING -> "\"\"";
                    case ENUM ->
                        '"' + field.getEnumType().getValues().getFirst().getName() + '"';
                    case MESSAGE -> "null";
                });
    }
}
