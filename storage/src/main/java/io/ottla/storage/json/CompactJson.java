package io.ottla.storage.json;

import java.util.Collection;
import java.util.HexFormat;
import java.util.Map;

/**
 * Writes what {@link Json} reads: maps, collections, texts, numbers, booleans and null. The result has no blanks, and
 * the bytes that Jackson would write. So it serves as a key that other programs spell too.
 */
public final class CompactJson {
    private static final HexFormat HEX = HexFormat.of().withUpperCase();
    private static final String WITH_SHORT_ESCAPE = "\"\\\b\f\n\r\t";
    private static final String SHORT_ESCAPES = "\"\\bfnrt";

    private final StringBuilder text = new StringBuilder();

    private CompactJson() {}

    public static String of(Object value) {
        CompactJson json = new CompactJson();
        json.write(value);
        return json.text.toString();
    }

    private void write(Object value) {
        if (value instanceof Map<?, ?> map) {
            writeAll('{', map.entrySet(), '}');
        } else if (value instanceof Collection<?> values) {
            writeAll('[', values, ']');
        } else if (value instanceof Map.Entry<?, ?> field) {
            quote(field.getKey().toString());
            text.append(':');
            write(field.getValue());
        } else if (value instanceof Double number && !Double.isFinite(number)) {
            text.append("null");
        } else if (value == null || value instanceof Number || value instanceof Boolean) {
            text.append(value);
        } else {
            quote(value.toString());
        }
    }

    private void writeAll(char open, Collection<?> values, char close) {
        text.append(open);
        String separator = "";
        for (Object value : values) {
            text.append(separator);
            write(value);
            separator = ",";
        }
        text.append(close);
    }

    private void quote(String value) {
        text.append('"');
        for (int index = 0; index < value.length(); index++) {
            char letter = value.charAt(index);
            int escape = WITH_SHORT_ESCAPE.indexOf(letter);
            if (escape >= 0) {
                text.append('\\').append(SHORT_ESCAPES.charAt(escape));
            } else if (letter < ' ' || Character.isSurrogate(letter)) {
                text.append("\\u").append(HEX.toHexDigits(letter));
            } else {
                text.append(letter);
            }
        }
        text.append('"');
    }
}
