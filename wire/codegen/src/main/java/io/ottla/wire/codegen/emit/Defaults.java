package io.ottla.wire.codegen.emit;

import io.ottla.wire.codegen.spec.FieldSpec;
import io.ottla.wire.codegen.spec.FieldType;
import io.ottla.wire.codegen.spec.FieldType.Primitive;
import io.ottla.wire.codegen.spec.SpecException;

/**
 * Generates Java expressions for the default value of a field, and for the condition that the field has another value.
 */
final class Defaults {
    private Defaults() {}

    /** The initial value of a field. It is {@code null} for a struct that is created on first access. */
    static String expression(FieldSpec field) {
        if (field.defaultsToNull()) {
            if (field.versions().intersect(field.nullableVersions()).isEmpty()) {
                throw new SpecException(field.name() + ": has the default null, but must not be null");
            }
            return "null";
        }
        return switch (field.type()) {
            case Primitive primitive -> primitive(field, primitive);
            case FieldType.Struct struct -> {
                requireNoText(field);
                yield field.isEverNull() ? "new " + struct.name() + "()" : "null";
            }
            case FieldType.Array array -> {
                requireNoText(field);
                yield "new ArrayList<>()";
            }
        };
    }

    private static String primitive(FieldSpec field, Primitive type) {
        String text = field.defaultText();
        return switch (type) {
            case BOOL -> Boolean.toString(Boolean.parseBoolean(text));
            case INT8, INT16, UINT16, INT32 -> Long.toString(number(field));
            case UINT32, INT64 -> number(field) + "L";
            case FLOAT64 -> Double.toString(text.isEmpty() ? 0.0 : Double.parseDouble(text));
            case STRING -> "\"" + text + "\"";
            case UUID -> {
                requireNoText(field);
                yield "Uuid.ZERO";
            }
            case BYTES -> {
                requireNoText(field);
                yield "Bytes.EMPTY";
            }
            case RECORDS -> field.isEverNull() ? "null" : "BufferRecords.EMPTY";
        };
    }

    /**
     * A condition that is true if the field differs from its default. A struct that was not created yet counts as its
     * default.
     */
    static String isSet(FieldSpec field) {
        String value = "this." + field.name();
        if (expression(field).equals("null")) {
            boolean lazy = field.isStruct() && !field.isEverNull();
            return value + " != null" + (lazy ? " && !" + value + ".equals(" + field.structName() + ".DEFAULT)" : "");
        }
        String orNull = field.isEverNull() ? value + " == null || " : "";
        return switch (field.type()) {
            case Primitive primitive ->
                switch (primitive) {
                    case BOOL -> (field.defaultText().equals("true") ? "!" : "") + value;
                    case STRING, UUID -> orNull + "!" + value + ".equals(" + expression(field) + ")";
                    case BYTES -> orNull + value + ".hasRemaining()";
                    case RECORDS -> value + ".sizeInBytes() > 0";
                    default -> value + " != " + expression(field);
                };
            case FieldType.Struct struct -> orNull + "!" + value + ".equals(" + struct.name() + ".DEFAULT)";
            case FieldType.Array array -> orNull + "!" + value + ".isEmpty()";
        };
    }

    private static long number(FieldSpec field) {
        String text = field.defaultText();
        try {
            return text.isEmpty() ? 0 : Long.decode(text);
        } catch (NumberFormatException e) {
            throw new SpecException(field.name() + ": the default is not a number: " + text, e);
        }
    }

    private static void requireNoText(FieldSpec field) {
        if (!field.defaultText().isEmpty()) {
            throw new SpecException(field.name() + ": cannot have the default " + field.defaultText());
        }
    }
}
