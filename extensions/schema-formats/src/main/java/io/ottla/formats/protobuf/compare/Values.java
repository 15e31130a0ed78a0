package io.ottla.formats.protobuf.compare;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.ottla.formats.protobuf.model.Fields;
import io.ottla.formats.protobuf.model.Literals;
import io.ottla.formats.protobuf.model.Maps;
import io.ottla.registry.format.Effort;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Finds the values that a reader takes for others, in fields of one number and one {@link Family}. */
final class Values {
    private record Enums(EnumDescriptor reader, EnumDescriptor writer) {}

    private final Misreadings misreadings;
    private final Effort effort;

    /** The first of the writer's values that has another number for the reader. */
    private final Map<Enums, Optional<EnumValueDescriptor>> movedValues = new HashMap<>();

    Values(Misreadings misreadings, Effort effort) {
        this.misreadings = misreadings;
        this.effort = effort;
    }

    void compare(FieldDescriptor read, FieldDescriptor written) {
        if (isOtherField(read, written)) {
            misreadings.otherField(read, written);
        } else if (written.isRepeated() && !read.isRepeated()) {
            misreadings.oneOfMany(read, written);
        } else if (Maps.isMap(read) && Maps.isMap(written)) {
            for (int part : List.of(Maps.KEY, Maps.VALUE)) {
                types(read, written, field -> field.getMessageType().findFieldByNumber(part));
            }
        } else if (!Fields.isMessage(read)) {
            types(read, written, UnaryOperator.identity());
            if (!read.isRepeated() && !written.isRequired() && !defaultOf(read).equals(defaultOf(written))) {
                misreadings.otherDefault(read, written);
            }
        }
    }

    /** Tells if two fields of one number are different ones. Another name alone is a renaming. */
    private static boolean isOtherField(FieldDescriptor read, FieldDescriptor written) {
        if (read.getName().equals(written.getName())) {
            return false;
        }
        FieldDescriptor readElsewhere = written.getContainingType().findFieldByName(read.getName());
        FieldDescriptor writtenElsewhere = read.getContainingType().findFieldByName(written.getName());
        if (readElsewhere == null) {
            return writtenElsewhere != null && !isReplacement(written, writtenElsewhere, read);
        }
        return writtenElsewhere != null || !isReplacement(read, readElsewhere, written);
    }

    /**
     * Tells if a name has two numbers since one field replaces another, as {@code id} does {@code old_id}.
     *
     * @param namesake the other version's field with the name of {@code field}
     * @param renamed the other version's field with its number
     */
    private static boolean isReplacement(FieldDescriptor field, FieldDescriptor namesake, FieldDescriptor renamed) {
        return field.getType() != namesake.getType()
                || renamed.getName().contains(field.getName())
                || renamed.toProto().getOptions().getDeprecated()
                || namesake.toProto().getOptions().getDeprecated()
                || field.getContainingType().isReservedNumber(namesake.getNumber());
    }

    /** @param part returns the field itself, or the key or value of a map */
    private void types(FieldDescriptor read, FieldDescriptor written, UnaryOperator<FieldDescriptor> part) {
        FieldDescriptor to = part.apply(read);
        FieldDescriptor from = part.apply(written);
        if (!holds(to.getType(), from.getType())) {
            misreadings.narrowerType(read, written);
        } else if (to.getType() == FieldDescriptor.Type.ENUM && from.getType() == FieldDescriptor.Type.ENUM) {
            movedValues
                    .computeIfAbsent(new Enums(to.getEnumType(), from.getEnumType()), this::firstMoved)
                    .ifPresent(value -> misreadings.movedValue(
                            read, written, to.getEnumType().findValueByName(value.getName()), value));
        }
    }

    /** Tells if a type has all values of another one in its family. An enum is an int32 on the wire. */
    private static boolean holds(FieldDescriptor.Type reader, FieldDescriptor.Type writer) {
        return reader == writer
                || switch (writer) {
                    case BOOL -> true;
                    case INT32, ENUM ->
                        reader == FieldDescriptor.Type.INT32
                                || reader == FieldDescriptor.Type.ENUM
                                || reader == FieldDescriptor.Type.INT64;
                    case UINT32 -> reader == FieldDescriptor.Type.INT64 || reader == FieldDescriptor.Type.UINT64;
                    case SINT32 -> reader == FieldDescriptor.Type.SINT64;
                    case STRING -> reader == FieldDescriptor.Type.BYTES;
                    case INT64,
                            UINT64,
                            SINT64,
                            FIXED32,
                            SFIXED32,
                            FIXED64,
                            SFIXED64,
                            FLOAT,
                            DOUBLE,
                            BYTES,
                            MESSAGE,
                            GROUP -> false;
                };
    }

    private Optional<EnumValueDescriptor> firstMoved(Enums enums) {
        effort.spend(enums.writer().getValues().size());
        return enums.writer().getValues().stream()
                .filter(written -> {
                    EnumValueDescriptor read = enums.reader().findValueByName(written.getName());
                    return read != null && read.getNumber() != written.getNumber();
                })
                .findFirst();
    }

    /** The value of a field that a record leaves out, in one spelling for all types of a family. */
    static String defaultOf(FieldDescriptor field) {
        Object value = field.getDefaultValue();
        return switch (field.getJavaType()) {
            case INT, LONG -> Literals.integer(field.getType(), ((Number) value).longValue());
            case FLOAT, DOUBLE -> Literals.real((Number) value);
            case BOOLEAN -> (Boolean) value ? "1" : "0";
            case ENUM -> Integer.toString(((EnumValueDescriptor) value).getNumber());
            case STRING -> Literals.quoted((String) value);
            case BYTE_STRING -> Literals.quotedText((ByteString) value);
            case MESSAGE -> throw new IllegalArgumentException("A message has no default");
        };
    }
}
