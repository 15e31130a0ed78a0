package io.ottla.formats.protobuf.print;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.ottla.formats.protobuf.model.Fields;
import io.ottla.formats.protobuf.model.Literals;
import io.ottla.formats.protobuf.model.Maps;
import io.ottla.formats.protobuf.model.Names;
import io.ottla.registry.format.InvalidSchemaException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Prints the declaration of a field, up to its semicolon or its body. */
final class FieldPrinter {
    private final Spelling spelling;
    private final OptionPrinter options;

    FieldPrinter(Spelling spelling, OptionPrinter options) {
        this.spelling = spelling;
        this.options = options;
    }

    /** Returns the fields of a message that can be written with the word {@code map}. */
    static Set<FieldDescriptor> mapsOf(Descriptor message) {
        Map<Descriptor, FieldDescriptor> byEntry = new HashMap<>();
        for (FieldDescriptor field : message.getFields()) {
            if (Maps.isMap(field)
                    && field.getMessageType().getContainingType() == message
                    && field.getMessageType().getName().equals(Maps.entryName(field.getName()))) {
                byEntry.merge(
                        field.getMessageType(),
                        field,
                        (one, other) -> one.getNumber() < other.getNumber() ? one : other);
            }
        }
        return new HashSet<>(byEntry.values());
    }

    String map(FieldDescriptor field) throws InvalidSchemaException {
        Descriptor entry = field.getMessageType();
        String key = Names.ofType(entry.findFieldByNumber(Maps.KEY));
        String value = spelling.ofType(entry.findFieldByNumber(Maps.VALUE), scopeOf(field));
        return "map<" + key + ", " + value + "> " + field.getName() + numberAndOptions(field);
    }

    String plain(FieldDescriptor field) throws InvalidSchemaException {
        return label(field) + spelling.ofType(field, scopeOf(field)) + " " + field.getName() + numberAndOptions(field);
    }

    String group(FieldDescriptor field) throws InvalidSchemaException {
        return label(field) + "group " + field.getMessageType().getName() + numberAndOptions(field);
    }

    /** Returns the index of the message that a group declares. */
    static int groupIndex(FieldDescriptor field) throws InvalidSchemaException {
        Descriptor type = field.getMessageType();
        if (type.getFile() != field.getFile()
                || !Names.parent(type.getFullName()).equals(scopeOf(field))
                || !type.getName().toLowerCase(Locale.ROOT).equals(field.getName())) {
            throw new InvalidSchemaException(
                    "in its descriptor, the group " + field.getFullName() + " lacks a message of its name beside it");
        }
        return type.getIndex();
    }

    private static String label(FieldDescriptor field) {
        String label = Fields.label(field);
        return label.isEmpty() ? "" : label + " ";
    }

    private static String scopeOf(FieldDescriptor field) {
        return Names.parent(field.getFullName());
    }

    private String numberAndOptions(FieldDescriptor field) throws InvalidSchemaException {
        List<String> all = options.assignments(field.toProto().getOptions(), scopeOf(field));
        if (field.hasDefaultValue()) {
            all.add("default = " + defaultOf(field));
        }
        if (!field.getJsonName().equals(Names.inJson(field.getName()))) {
            all.add("json_name = " + Literals.quoted(field.getJsonName()));
        }
        return " = " + field.getNumber() + inBrackets(all);
    }

    static String inBrackets(List<String> assignments) {
        return switch (assignments.size()) {
            case 0 -> "";
            case 1 -> " [" + assignments.getFirst() + "]";
            default -> " [\n  " + String.join(",\n  ", assignments) + "\n]";
        };
    }

    private static String defaultOf(FieldDescriptor field) {
        Object value = field.getDefaultValue();
        return switch (field.getJavaType()) {
            case INT, LONG -> Literals.integer(field.getType(), ((Number) value).longValue());
            case FLOAT, DOUBLE -> Literals.real((Number) value);
            case STRING -> Literals.quoted((String) value);
            case BYTE_STRING -> Literals.quotedBytes((ByteString) value);
            case ENUM -> ((EnumValueDescriptor) value).getName();
            case BOOLEAN, MESSAGE -> value.toString();
        };
    }
}
