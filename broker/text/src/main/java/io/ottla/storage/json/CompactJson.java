package io.ottla.storage.json;

import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntConsumer;

/**
 * Writes what {@link Json} reads: maps, collections, texts, numbers, booleans and null. The result has no blanks, and
 * the bytes that Jackson would write. So it serves as a key that other programs spell too.
 */
public final class CompactJson {
    private static final HexFormat HEX = HexFormat.of().withUpperCase();
    private static final String WITH_SHORT_ESCAPE = "\"\\\b\f\n\r\t";
    private static final String SHORT_ESCAPES = "\"\\bfnrt";

    /** Takes each character. None is a surrogate. */
    private final IntConsumer text;

    private CompactJson(IntConsumer text) {
        this.text = text;
    }

    public static String of(Object value) {
        StringBuilder text = new StringBuilder();
        new CompactJson(letter -> text.append((char) letter)).write(value);
        return text.toString();
    }

    /** Returns the text in UTF-8; empty if it has more than {@code bytesMax}. Measures first, and allocates only the result. */
    public static Optional<byte[]> inUtf8(Object value, int bytesMax) {
        long[] size = {0};
        new CompactJson(letter -> size[0] += letter < 0x80 ? 1 : letter < 0x800 ? 2 : 3).write(value);
        if (size[0] > bytesMax) {
            return Optional.empty();
        }
        ByteBuffer bytes = ByteBuffer.allocate((int) size[0]);
        new CompactJson(letter -> encode(letter, bytes)).write(value);
        return Optional.of(bytes.array());
    }

    private static void encode(int letter, ByteBuffer bytes) {
        if (letter < 0x80) {
            bytes.put((byte) letter);
            return;
        }
        if (letter < 0x800) {
            bytes.put((byte) (0xC0 | letter >> 6));
        } else {
            bytes.put((byte) (0xE0 | letter >> 12)).put((byte) (0x80 | (letter >> 6 & 0x3F)));
        }
        bytes.put((byte) (0x80 | (letter & 0x3F)));
    }

    private void append(String plain) {
        for (int index = 0; index < plain.length(); index++) {
            text.accept(plain.charAt(index));
        }
    }

    private void write(Object value) {
        if (value instanceof Map<?, ?> map) {
            writeAll('{', map.entrySet(), '}');
        } else if (value instanceof Collection<?> values) {
            writeAll('[', values, ']');
        } else if (value instanceof Map.Entry<?, ?> field) {
            quote(field.getKey().toString());
            text.accept(':');
            write(field.getValue());
        } else if (value instanceof Double number && !Double.isFinite(number)) {
            append("null");
        } else if (value == null || value instanceof Number || value instanceof Boolean) {
            append(String.valueOf(value));
        } else {
            quote(value.toString());
        }
    }

    private void writeAll(char open, Collection<?> values, char close) {
        text.accept(open);
        String separator = "";
        for (Object value : values) {
            append(separator);
            write(value);
            separator = ",";
        }
        text.accept(close);
    }

    private void quote(String value) {
        text.accept('"');
        for (int index = 0; index < value.length(); index++) {
            char letter = value.charAt(index);
            int escape = letter > '"' && letter != '\\' ? -1 : WITH_SHORT_ESCAPE.indexOf(letter);
            if (escape >= 0) {
                text.accept('\\');
                text.accept(SHORT_ESCAPES.charAt(escape));
            } else if (letter < ' ' || Character.isSurrogate(letter)) {
                append("\\u");
                append(HEX.toHexDigits(letter));
            } else {
                text.accept(letter);
            }
        }
        text.accept('"');
    }
}
