package io.ottla.formats.protobuf.model;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;

/** Facts about fields that their descriptors leave to the syntax. */
public final class Fields {
    public static final int NUMBER_MAX = (1 << 29) - 1;

    private Fields() {}

    public static boolean isProto3(FileDescriptor file) {
        return file.toProto().getSyntax().equals("proto3");
    }

    public static boolean isOfEdition(FieldDescriptor field) {
        return field.getFile().toProto().hasEdition();
    }

    /** Tells if the field is written with the word {@code group}, and so declares its message. */
    public static boolean isGroup(FieldDescriptor field) {
        return isDelimited(field) && !isOfEdition(field);
    }

    /** Tells if tags enclose the field's message on the wire, in place of a length. */
    public static boolean isDelimited(FieldDescriptor field) {
        return field.getType() == FieldDescriptor.Type.GROUP;
    }

    public static boolean isMessage(FieldDescriptor field) {
        return field.getJavaType() == FieldDescriptor.JavaType.MESSAGE;
    }

    /** The label that the field has in a text; empty if it has none. */
    public static String label(FieldDescriptor field) {
        if (field.isRepeated()) {
            return "repeated";
        }
        if (isOfEdition(field)) {
            return "";
        }
        if (field.isRequired()) {
            return "required";
        }
        boolean saysOptional = !isProto3(field.getFile()) || field.toProto().getProto3Optional();
        return saysOptional && field.getRealContainingOneof() == null ? "optional" : "";
    }

    public static String nameInJson(FieldDescriptor field) {
        return field.isExtension() ? "[" + field.getFullName() + "]" : field.getJsonName();
    }
}
