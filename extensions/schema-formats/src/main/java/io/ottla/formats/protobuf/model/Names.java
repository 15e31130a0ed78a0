package io.ottla.formats.protobuf.model;

import com.google.protobuf.Descriptors.FieldDescriptor;
import java.util.Locale;

/** The rules for names. A full name has its parts joined by dots, and begins with the package. */
public final class Names {
    private Names() {}

    public static String join(String scope, String name) {
        return scope.isEmpty() ? name : scope + "." + name;
    }

    /** Returns the name without its last part. */
    public static String parent(String name) {
        return name.substring(0, Math.max(0, name.lastIndexOf('.')));
    }

    public static String firstPart(String name) {
        int dot = name.indexOf('.');
        return dot < 0 ? name : name.substring(0, dot);
    }

    /** Returns the name without the scope, if it lies within that. */
    public static String within(String scope, String name) {
        return name.startsWith(scope + ".") ? name.substring(scope.length() + 1) : name;
    }

    public static boolean isLetter(int letter) {
        return (letter >= 'a' && letter <= 'z') || (letter >= 'A' && letter <= 'Z') || letter == '_';
    }

    public static boolean isDigit(int letter) {
        return letter >= '0' && letter <= '9';
    }

    public static boolean isIdentifier(String name) {
        return !name.isEmpty()
                && isLetter(name.charAt(0))
                && name.chars().allMatch(letter -> isLetter(letter) || isDigit(letter));
    }

    /** The default name in JSON: {@code unit_price} becomes {@code unitPrice}. */
    public static String inJson(String field) {
        StringBuilder name = new StringBuilder();
        boolean beginsWord = false;
        for (int index = 0; index < field.length(); index++) {
            char letter = field.charAt(index);
            if (letter != '_') {
                name.append(beginsWord ? Character.toUpperCase(letter) : letter);
            }
            beginsWord = letter == '_';
        }
        return name.toString();
    }

    /** The keyword of a scalar type, or the full name of any other. */
    public static String ofType(FieldDescriptor field) {
        return switch (field.getJavaType()) {
            case MESSAGE -> field.getMessageType().getFullName();
            case ENUM -> field.getEnumType().getFullName();
            case INT, LONG, FLOAT, DOUBLE, BOOLEAN, STRING, BYTE_STRING -> keyword(field.getType());
        };
    }

    public static String keyword(FieldDescriptor.Type type) {
        return type.name().toLowerCase(Locale.ROOT);
    }
}
