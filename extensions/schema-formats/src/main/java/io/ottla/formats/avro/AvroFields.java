package io.ottla.formats.avro;

import io.ottla.registry.format.Field;
import io.ottla.registry.format.ParsedSchema;
import java.util.List;
import org.apache.avro.Schema;

/** Describes the fields of a schema in the form that {@link ValueWriter} reads. */
final class AvroFields {
    private AvroFields() {}

    static List<Field> of(Schema root) {
        List<Schema> branches = withoutNull(root);
        if (branches.size() != 1 || branches.getFirst().getType() != Schema.Type.RECORD) {
            return List.of(field(ParsedSchema.WHOLE, root, false));
        }
        return branches.getFirst().getFields().stream()
                .map(field -> field(field.name(), field.schema(), field.hasDefaultValue()))
                .toList();
    }

    private static Field field(String name, Schema type, boolean hasDefault) {
        return new Field(name, typeOf(type), Field.Absence.of(type.isNullable(), hasDefault));
    }

    private static Field.Type typeOf(Schema type) {
        String logicalType = LogicalValues.logicalType(type);
        return switch (type.getType()) {
            case BOOLEAN -> Field.Type.BOOLEAN;
            case INT, LONG ->
                logicalType.matches("date|(time|timestamp|local-timestamp)-.*") ? Field.Type.TEXT : Field.Type.INTEGER;
            case FLOAT, DOUBLE -> Field.Type.NUMBER;
            case BYTES, FIXED -> logicalType.equals("decimal") ? Field.Type.NUMBER : Field.Type.TEXT;
            case STRING, ENUM -> Field.Type.TEXT;
            case NULL, RECORD, ARRAY, MAP -> Field.Type.JSON;
            case UNION ->
                withoutNull(type).stream()
                        .map(AvroFields::typeOf)
                        .reduce(Field.Type::or)
                        .orElse(Field.Type.JSON);
        };
    }

    private static List<Schema> withoutNull(Schema type) {
        return type.isUnion()
                ? type.getTypes().stream()
                        .filter(branch -> branch.getType() != Schema.Type.NULL)
                        .toList()
                : List.of(type);
    }
}
