package io.ottla.storage.json;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads untrusted JSON objects (RFC 8259), and refuses an object that has a name twice. Objects become maps, and
 * arrays become lists. An integer becomes a {@code Long} if it fits, and any other number a {@code Double}.
 */
public final class Json {
    private static final int DEPTH_MAX = 20;
    private static final Pattern NUMBER = Pattern.compile("-?(0|[1-9][0-9]*)(\\.[0-9]+)?([eE][+-]?[0-9]+)?");

    private final String text;
    private int at;

    private Json(String text) {
        this.text = text;
    }

    /** The text is no JSON object. */
    public static final class InvalidJsonException extends Exception {
        private static final long serialVersionUID = 1L;

        public InvalidJsonException() {
            super("no valid JSON object", null, false, false);
        }
    }

    public static Map<String, Object> object(String text) throws InvalidJsonException {
        Json json = new Json(text);
        json.skipBlanks();
        json.take('{');
        Map<String, Object> object = json.restOfObject(0);
        json.skipBlanks();
        if (json.at < text.length()) {
            throw new InvalidJsonException();
        }
        return object;
    }

    private Object value(int depth) throws InvalidJsonException {
        if (depth > DEPTH_MAX) {
            throw new InvalidJsonException();
        }
        skipBlanks();
        char first = next();
        return switch (first) {
            case '{' -> restOfObject(depth);
            case '[' -> restOfArray(depth);
            case '"' -> restOfString();
            case 't' -> word("rue", true);
            case 'f' -> word("alse", false);
            case 'n' -> word("ull", null);
            default -> number();
        };
    }

    private Map<String, Object> restOfObject(int depth) throws InvalidJsonException {
        Map<String, Object> object = new LinkedHashMap<>();
        skipBlanks();
        if (skip('}')) {
            return object;
        }
        do {
            skipBlanks();
            take('"');
            String name = restOfString();
            skipBlanks();
            take(':');
            Object value = value(depth + 1);
            if (object.containsKey(name)) {
                throw new InvalidJsonException();
            }
            object.put(name, value);
            skipBlanks();
        } while (skip(','));
        take('}');
        return object;
    }

    private List<Object> restOfArray(int depth) throws InvalidJsonException {
        List<Object> array = new ArrayList<>();
        skipBlanks();
        if (skip(']')) {
            return array;
        }
        do {
            array.add(value(depth + 1));
            skipBlanks();
        } while (skip(','));
        take(']');
        return array;
    }

    private String restOfString() throws InvalidJsonException {
        StringBuilder string = new StringBuilder();
        for (char letter = next(); letter != '"'; letter = next()) {
            if (letter < ' ') {
                throw new InvalidJsonException();
            }
            string.append(letter == '\\' ? escaped() : letter);
        }
        return string.toString();
    }

    private char escaped() throws InvalidJsonException {
        char letter = next();
        return switch (letter) {
            case '"', '\\', '/' -> letter;
            case 'b' -> '\b';
            case 'f' -> '\f';
            case 'n' -> '\n';
            case 'r' -> '\r';
            case 't' -> '\t';
            case 'u' -> unicode();
            default -> throw new InvalidJsonException();
        };
    }

    private char unicode() throws InvalidJsonException {
        int code = 0;
        for (int i = 0; i < 4; i++) {
            char digit = next();
            if (!HexFormat.isHexDigit(digit)) {
                throw new InvalidJsonException();
            }
            code = code << 4 | HexFormat.fromHexDigit(digit);
        }
        return (char) code;
    }

    private Object word(String rest, Object value) throws InvalidJsonException {
        if (!text.startsWith(rest, at)) {
            throw new InvalidJsonException();
        }
        at += rest.length();
        return value;
    }

    private Number number() throws InvalidJsonException {
        Matcher number = NUMBER.matcher(text).region(at - 1, text.length());
        if (!number.lookingAt()) {
            throw new InvalidJsonException();
        }
        at = number.end();
        try {
            return Long.valueOf(number.group());
        } catch (NumberFormatException noLong) {
            return Double.valueOf(number.group());
        }
    }

    private char next() throws InvalidJsonException {
        if (at == text.length()) {
            throw new InvalidJsonException();
        }
        return text.charAt(at++);
    }

    private void take(char expected) throws InvalidJsonException {
        if (next() != expected) {
            throw new InvalidJsonException();
        }
    }

    private boolean skip(char mark) {
        boolean isNext = at < text.length() && text.charAt(at) == mark;
        at += isNext ? 1 : 0;
        return isNext;
    }

    private void skipBlanks() {
        while (at < text.length() && " \t\r\n".indexOf(text.charAt(at)) >= 0) {
            at++;
        }
    }
}
