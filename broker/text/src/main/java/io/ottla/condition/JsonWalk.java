package io.ottla.condition;

import io.ottla.storage.json.Json;
import java.util.List;

/**
 * Finds the values at a path in JSON. It builds no tree, since the garbage of a million trees would pause the broker. It
 * does not validate either: any text takes time in proportion to its length.
 */
public final class JsonWalk {
    private static final int DEPTH_MAX = 200;
    private static final char END = '\0';

    /** Gets the values at a path. */
    public interface Visitor {
        /** @param isLiteral true for a field or an element of JSON that is no string, such as 17 or true */
        void found(String text, boolean isLiteral);
    }

    private final String text;
    private final List<String> path;
    private final Visitor visitor;
    private boolean keepsLists;
    private int at;

    private JsonWalk(String text, List<String> path, Visitor visitor) {
        this.text = text;
        this.path = path;
        this.visitor = visitor;
        // Some producers of .NET begin with a byte order mark.
        this.at = text.startsWith("\uFEFF") ? 1 : 0;
    }

    /**
     * Passes on each value at the path: a string without its quotes and escapes, and all else as it is written. An array
     * stands for each of its elements. A text that is no JSON is the value of the empty path.
     */
    public static void visit(String text, List<String> path, Visitor visitor) {
        if (path.isEmpty() && !new JsonWalk(text, path, visitor).isStringOrArray()) {
            visitor.found(text, false);
        } else {
            new JsonWalk(text, path, visitor).value(0, 0);
        }
    }

    /** Like {@link #visit}, but an array at the end of the path is one value. */
    static void visitWhole(String text, List<String> path, Visitor visitor) {
        if (path.isEmpty()) {
            visitor.found(text, false);
        } else {
            JsonWalk walk = new JsonWalk(text, path, visitor);
            walk.keepsLists = true;
            walk.value(0, 0);
        }
    }

    /** False also for a text that only begins like one, such as {@code [INFO] started}. */
    private boolean isStringOrArray() {
        if (peek() == '"') {
            skipString();
            return peek() == END;
        }
        if (!take('[')) {
            return false;
        }
        do {
            skipValue();
        } while (take(','));
        return take(']') && peek() == END;
    }

    /** Returns the content of a string in quotes, and any other token unchanged. */
    static String unquoted(String token) {
        if (token.length() < 2 || !token.startsWith("\"") || !token.endsWith("\"")) {
            return token;
        }
        if (token.indexOf('\\') < 0) {
            return token.substring(1, token.length() - 1);
        }
        try {
            return (String) Json.object("{\"\":" + token + "}").get("");
        } catch (Json.InvalidJsonException wrongEscape) {
            return token.substring(1, token.length() - 1);
        }
    }

    /** @param step the number of names of the path that lead to this value */
    private void value(int step, int depth) {
        if (depth > DEPTH_MAX) {
            skipValue();
        } else if (!(keepsLists && step == path.size()) && take('[')) {
            do {
                value(step, depth + 1);
            } while (take(','));
            take(']');
        } else if (step == path.size()) {
            int start = at;
            skipValue();
            if (at > start) {
                visitor.found(unquoted(text.substring(start, at).stripTrailing()), text.charAt(start) != '"');
            }
        } else if (take('{')) {
            fields(step, depth);
            take('}');
        } else {
            skipValue();
        }
    }

    private void fields(int step, int depth) {
        while (peek() == '"') {
            if (takeName(path.get(step)) && take(':')) {
                value(step + 1, depth + 1);
            } else {
                skipValue();
            }
            take(',');
        }
    }

    /** Moves past a field's name, and tells if it is the wanted one. */
    private boolean takeName(String wanted) {
        int start = at;
        boolean hasEscapes = skipString();
        return hasEscapes
                ? unquoted(text.substring(start, at)).equals(wanted)
                : at - start == wanted.length() + 2 && text.startsWith(wanted, start + 1);
    }

    /** Moves to the comma or bracket that follows the value. */
    private void skipValue() {
        int open = 0;
        while (at < text.length()) {
            char next = text.charAt(at);
            boolean closes = next == '}' || next == ']';
            if (open == 0 && (closes || next == ',')) {
                return;
            }
            if (next == '"') {
                skipString();
                continue;
            }
            if (closes) {
                open--;
            } else if (next == '{' || next == '[') {
                open++;
            }
            at++;
        }
    }

    /** Moves past a string, and tells if it has escapes. */
    private boolean skipString() {
        boolean hasEscapes = false;
        at++;
        while (at < text.length() && text.charAt(at) != '"') {
            boolean isEscape = text.charAt(at) == '\\';
            hasEscapes |= isEscape;
            at += isEscape ? 2 : 1;
        }
        at = Math.min(text.length(), at + 1);
        return hasEscapes;
    }

    private boolean take(char mark) {
        boolean isNext = peek() == mark;
        at += isNext ? 1 : 0;
        return isNext;
    }

    /** Skips blanks, and returns the character after them. */
    private char peek() {
        while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
            at++;
        }
        return at < text.length() ? text.charAt(at) : END;
    }
}
