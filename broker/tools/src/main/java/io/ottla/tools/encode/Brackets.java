package io.ottla.tools.encode;

import io.ottla.storage.json.Json;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Follows the brackets and strings of JSON without parsing it, so that a format gets each value as it was written. */
public final class Brackets {
    private Brackets() {}

    /** Returns the number of open brackets after a further line; 0 if the line ends inside a string. */
    static int depthAfter(String line, int depthBefore) {
        int depth = depthBefore;
        int at = 0;
        while (at < line.length()) {
            depth += depthChange(line.charAt(at));
            at = after(line, at);
        }
        return at > line.length() ? 0 : depth;
    }

    /** Returns the text of each member; empty unless it is an object with distinct names. The members stay unchecked. */
    static Optional<Map<String, String>> membersOf(String json) {
        String text = json.strip();
        if (!text.startsWith("{") || !text.endsWith("}")) {
            return Optional.empty();
        }
        Map<String, String> members = new LinkedHashMap<>();
        int last = text.length() - 1;
        if (endOfPiece(text, 1) == last) {
            return text.substring(1, last).isBlank() ? Optional.of(members) : Optional.empty();
        }
        int end = 0;
        while (end < last) {
            int colon = endOfPiece(text, end + 1);
            if (!text.startsWith(":", colon)) {
                return Optional.empty();
            }
            Optional<String> name = stringOf(text.substring(end + 1, colon).strip());
            end = endOfPiece(text, colon + 1);
            if (name.isEmpty()
                    || (end != last && !text.startsWith(",", end))
                    || members.put(name.get(), text.substring(colon + 1, end).strip()) != null) {
                return Optional.empty();
            }
        }
        return Optional.of(members);
    }

    /** Returns the JSON without the blanks between its tokens. */
    public static String compact(String json) {
        StringBuilder compact = new StringBuilder();
        int at = 0;
        while (at < json.length()) {
            int next = Math.min(after(json, at), json.length());
            if (json.charAt(at) > ' ') {
                compact.append(json, at, next);
            }
            at = next;
        }
        return compact.toString();
    }

    /** Parses one value, as {@link Json} does. */
    public static Object valueOf(String json) throws Json.InvalidJsonException {
        // Most members are plain strings or whole numbers, and the parser would take most of the command's time.
        int length = json.length();
        if (length >= 2 && json.charAt(0) == '"' && json.indexOf('"', 1) == length - 1 && isPlain(json)) {
            return json.substring(1, length - 1);
        }
        return isShortNumber(json)
                ? Long.valueOf(json)
                : Json.object("{\"\":" + json + "}").get("");
    }

    private static boolean isPlain(String string) {
        for (int at = 0; at < string.length(); at++) {
            if (string.charAt(at) < ' ' || string.charAt(at) == '\\') {
                return false;
            }
        }
        return true;
    }

    private static boolean isShortNumber(String json) {
        for (int at = 0; at < json.length(); at++) {
            if (json.charAt(at) < '0' || json.charAt(at) > '9') {
                return false;
            }
        }
        return json.length() == 1 || (json.length() > 1 && json.length() < 19 && json.charAt(0) != '0');
    }

    private static Optional<String> stringOf(String json) {
        try {
            return valueOf(json) instanceof String text ? Optional.of(text) : Optional.empty();
        } catch (Json.InvalidJsonException other) {
            return Optional.empty();
        }
    }

    /** Returns the index of the colon, comma or bracket that ends a name or a value; the text's length if none does. */
    private static int endOfPiece(String text, int start) {
        int depth = 0;
        for (int at = start; at < text.length(); at = after(text, at)) {
            char letter = text.charAt(at);
            depth += depthChange(letter);
            if (depth < 0 || (depth == 0 && (letter == ',' || letter == ':'))) {
                return at;
            }
        }
        return text.length();
    }

    /** Returns the index after a character, or after a whole string. It is beyond the text if the string stays open. */
    static int after(String text, int start) {
        int at = start;
        if (text.charAt(at) == '"') {
            at++;
            while (at < text.length() && text.charAt(at) != '"') {
                at += text.charAt(at) == '\\' ? 2 : 1;
            }
        }
        return at + 1;
    }

    private static int depthChange(char letter) {
        return switch (letter) {
            case '{', '[' -> 1;
            case '}', ']' -> -1;
            default -> 0;
        };
    }
}
