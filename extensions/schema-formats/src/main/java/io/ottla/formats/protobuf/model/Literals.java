package io.ottla.formats.protobuf.model;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import java.nio.charset.StandardCharsets;

/** Writes numbers and strings so that protoc and the clients' own parsers read the same value. */
public final class Literals {
    private static final double WHOLE_MAX = 1e7;
    private static final int DELETE = 0x7f;

    private Literals() {}

    /** @param bits the value; of a type with 32 bits, only the lower half counts */
    public static String integer(FieldDescriptor.Type type, long bits) {
        if (type.getJavaType() == FieldDescriptor.JavaType.LONG) {
            return isUnsigned(type) ? Long.toUnsignedString(bits) : Long.toString(bits);
        }
        return isUnsigned(type) ? Integer.toUnsignedString((int) bits) : Integer.toString((int) bits);
    }

    public static boolean isUnsigned(FieldDescriptor.Type type) {
        return type == FieldDescriptor.Type.UINT32
                || type == FieldDescriptor.Type.UINT64
                || type == FieldDescriptor.Type.FIXED32
                || type == FieldDescriptor.Type.FIXED64;
    }

    /** @param number a {@code Float} or a {@code Double} */
    public static String real(Number number) {
        double value = number.doubleValue();
        if (!Double.isFinite(value)) {
            return Double.isNaN(value) ? "nan" : value > 0 ? "inf" : "-inf";
        }
        String text = number.toString();
        return Math.abs(value) < WHOLE_MAX && text.endsWith(".0") ? text.substring(0, text.length() - 2) : text;
    }

    public static String quoted(String text) {
        return quote(text, Character.MAX_VALUE);
    }

    /** Quotes bytes as characters if they are UTF-8. */
    public static String quotedText(ByteString bytes) {
        return bytes.isValidUtf8() ? quoted(bytes.toStringUtf8()) : quotedBytes(bytes);
    }

    public static String quotedBytes(ByteString bytes) {
        return quote(bytes.toString(StandardCharsets.ISO_8859_1), DELETE);
    }

    private static String quote(String text, int plainMax) {
        StringBuilder quoted = new StringBuilder("\"");
        for (int index = 0; index < text.length(); index++) {
            char letter = text.charAt(index);
            int escape = "\"\\\n\r\t".indexOf(letter);
            if (escape >= 0) {
                quoted.append('\\').append("\"\\nrt".charAt(escape));
            } else if (letter < ' ' || letter == DELETE || letter > plainMax) {
                quoted.append('\\')
                        .append(letter >> 6)
                        .append((letter >> 3) & 7)
                        .append(letter & 7);
            } else {
                quoted.append(letter);
            }
        }
        return quoted.append('"').toString();
    }
}
