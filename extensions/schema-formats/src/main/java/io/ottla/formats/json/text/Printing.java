package io.ottla.formats.json.text;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import tools.jackson.core.io.JsonStringEncoder;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.DecimalNode;

/** Prints JSON values without blanks. */
public final class Printing {
    private static final int EXCERPT_LENGTH_MAX = 100;

    /** A whole number with up to this many zeros at its end is printed without an exponent. */
    private static final int PLAIN_ZEROS_MAX = 20;

    private enum Form {
        COMPACT,
        SORTED,
        CANONICAL
    }

    private final StringBuilder out = new StringBuilder();
    private final Form form;

    private Printing(Form form) {
        this.form = form;
    }

    /** Keeps the order of members, and the digits of numbers. */
    public static String compact(JsonNode value) {
        return new Printing(Form.COMPACT).whole(value);
    }

    /** Sorts the members, and keeps the digits of numbers. */
    public static String sorted(JsonNode value) {
        return new Printing(Form.SORTED).whole(value);
    }

    /** Returns the same text for all equal values: members are sorted, and 1.0 is 1. */
    public static String canonical(JsonNode value) {
        return new Printing(Form.CANONICAL).whole(value);
    }

    /** Returns a string without quotes, a number, true, false or null as it is written, and "" for any other value. */
    public static String literal(JsonNode value) {
        return value.isNull() ? "null" : value.asString("");
    }

    /** Returns the start of a user's text, for a message. */
    public static String excerpt(String text) {
        return printable(text.length() > EXCERPT_LENGTH_MAX ? text.substring(0, EXCERPT_LENGTH_MAX) + "..." : text);
    }

    public static String excerpt(BigDecimal number) {
        return excerpt(canonical(DecimalNode.valueOf(number)));
    }

    public static String quoted(String text) {
        return "'" + excerpt(text) + "'";
    }

    /** Escapes the characters that would end a line, steer a terminal, or get lost in UTF-8. */
    static String printable(String text) {
        StringBuilder escaped = new StringBuilder();
        int copied = 0;
        int at = 0;
        while (at < text.length()) {
            int point = text.codePointAt(at);
            if (needsEscape(point)) {
                escaped.append(text, copied, at)
                        .append("\\u")
                        .append(HexFormat.of().withUpperCase().toHexDigits((char) point));
                copied = at + 1;
            }
            at += Character.charCount(point);
        }
        return copied == 0 ? text : escaped.append(text, copied, text.length()).toString();
    }

    private static boolean needsEscape(int point) {
        int type = Character.getType(point);
        return type == Character.CONTROL
                || type == Character.SURROGATE
                || type == Character.LINE_SEPARATOR
                || type == Character.PARAGRAPH_SEPARATOR;
    }

    private String whole(JsonNode value) {
        print(value);
        return printable(out.toString());
    }

    private void print(JsonNode value) {
        if (value.isObject()) {
            printObject(value);
        } else if (value.isArray()) {
            out.append('[');
            for (int i = 0; i < value.size(); i++) {
                out.append(i == 0 ? "" : ",");
                print(value.get(i));
            }
            out.append(']');
        } else if (value.isString()) {
            printString(value.stringValue());
        } else if (value.isBigDecimal() && form == Form.CANONICAL) {
            BigDecimal number = value.decimalValue().stripTrailingZeros();
            out.append(number.scale() < 0 && number.scale() >= -PLAIN_ZEROS_MAX ? number.setScale(0) : number);
        } else {
            out.append(literal(value));
        }
    }

    private void printObject(JsonNode object) {
        List<Map.Entry<String, JsonNode>> members = new ArrayList<>(object.properties());
        if (form != Form.COMPACT) {
            members.sort(Map.Entry.comparingByKey());
        }
        out.append('{');
        for (int i = 0; i < members.size(); i++) {
            out.append(i == 0 ? "" : ",");
            printString(members.get(i).getKey());
            out.append(':');
            print(members.get(i).getValue());
        }
        out.append('}');
    }

    private void printString(String text) {
        out.append('"');
        JsonStringEncoder.getInstance().quoteAsString(text, out);
        out.append('"');
    }
}
