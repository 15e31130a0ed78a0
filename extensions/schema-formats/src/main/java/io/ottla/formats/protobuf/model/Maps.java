package io.ottla.formats.protobuf.model;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import java.util.List;

/** A map is a repeated field whose type is a nested message with a key and a value, its entry. */
public final class Maps {
    public static final int KEY = 1;
    public static final int VALUE = 2;

    private Maps() {}

    public static String entryName(String field) {
        return Names.inJson("_" + field) + "Entry";
    }

    public static boolean canBeKey(FieldDescriptor.Type type) {
        return switch (type.getJavaType()) {
            case INT, LONG, BOOLEAN, STRING -> true;
            case FLOAT, DOUBLE, BYTE_STRING, ENUM, MESSAGE -> false;
        };
    }

    public static boolean isMap(FieldDescriptor field) {
        return field.isRepeated() && field.getType() == FieldDescriptor.Type.MESSAGE && isEntry(field.getMessageType());
    }

    /** Tells if a message has the mark and the form of an entry. Java's serializer writes the mark into its text. */
    public static boolean isEntry(Descriptor message) {
        DescriptorProto proto = message.toProto();
        return proto.getOptions().getMapEntry()
                && proto.getFieldCount() == 2
                && proto.getNestedTypeCount() + proto.getEnumTypeCount() + proto.getExtensionCount() == 0
                && isSingle(message.findFieldByNumber(KEY), "key")
                && isSingle(message.findFieldByNumber(VALUE), "value")
                && canBeKey(message.findFieldByNumber(KEY).getType());
    }

    /** Tells if the index of one of these messages, or of one within them, depends on whether entries count. */
    public static boolean shiftIndexes(List<Descriptor> messages) {
        return messages.stream().dropWhile(message -> !isEntry(message)).anyMatch(message -> !isEntry(message))
                || messages.stream().anyMatch(message -> shiftIndexes(message.getNestedTypes()));
    }

    private static boolean isSingle(FieldDescriptor field, String name) {
        return field != null && field.getName().equals(name) && !field.isRepeated() && !Fields.isGroup(field);
    }
}
