package io.ottla.formats.json.pattern;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** A position in the source of a pattern. */
final class Cursor {
    private final String source;
    private int at;

    Cursor(String source) {
        this.source = source;
    }

    boolean isAtEnd() {
        return at == source.length();
    }

    boolean sees(String text) {
        return source.startsWith(text, at);
    }

    /** Moves past the text, if it comes next. */
    boolean skip(String text) {
        boolean isNext = sees(text);
        at += isNext ? text.length() : 0;
        return isNext;
    }

    /** Moves past a match of the token, if one comes next. */
    Optional<Matcher> take(Pattern token) {
        Matcher matcher = token.matcher(source).region(at, source.length());
        if (!matcher.lookingAt()) {
            return Optional.empty();
        }
        at = matcher.end();
        return Optional.of(matcher);
    }

    int nextCodePoint() {
        if (isAtEnd()) {
            throw fault("It ends too early");
        }
        int point = source.codePointAt(at);
        at += Character.charCount(point);
        return point;
    }

    PatternSyntaxException fault(String description) {
        return new PatternSyntaxException(description, source, at);
    }
}
