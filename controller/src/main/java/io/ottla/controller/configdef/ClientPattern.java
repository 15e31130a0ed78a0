package io.ottla.controller.configdef;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * Compiles the regular expressions of client metrics subscriptions. They have Java's syntax, as in Kafka.
 *
 * <p>A broker bounds a match by counting the accesses to the text. But {@code (|)(|)(|)} backtracks without any. So the
 * compiled pattern has an empty lookahead behind each choice, which asks the text for its length if the matcher has
 * transparent bounds.
 */
public final class ClientPattern {
    private static final int LENGTH_MAX = 4_096;
    private static final String TICK = "(?=)";

    /** An alternative that never matches. For a leading literal, Java builds a search table in quadratic time. */
    private static final String PREFIX = "(?!)|";

    /** A comment could hide the structure from {@link #withTicks}, and a repeat of nothing has no ticks inside. */
    private static final Pattern UNBOUNDED = Pattern.compile("\\(\\?[a-zA-Z]{0,9}x|(?<!\\\\x)\\{[0-9]{4}");

    /** The pieces that are copied whole, in a character class too: quotes, escapes, and the opening of a class. */
    private static final String LITERAL = "\\\\Q.*?(?:\\\\E|\\z)|\\\\c?.|\\[\\^?]?";

    private static final Pattern IN_CLASS = Pattern.compile(LITERAL + "|.", Pattern.DOTALL);
    private static final Pattern OUTSIDE = Pattern.compile(LITERAL + "|\\(\\?(?:[a-zA-Z-]*\\))?|.", Pattern.DOTALL);

    private ClientPattern() {}

    /**
     * Returns empty for a wrong syntax.
     *
     * @throws InvalidConfigException when the expression is past a limit
     */
    public static Optional<Pattern> compile(String text) {
        if (text.length() > LENGTH_MAX || UNBOUNDED.matcher(text).find()) {
            throw new InvalidConfigException("Illegal client matching pattern: a pattern has at most " + LENGTH_MAX
                    + " characters, demands at most 999 repeats, and has no flag x");
        }
        try {
            // A tick could complete a wrong expression.
            Pattern unused = Pattern.compile(PREFIX + text);
            return Optional.of(Pattern.compile(PREFIX + withTicks(text)));
        } catch (PatternSyntaxException e) {
            return Optional.empty();
        }
    }

    /** Adds a tick at the end of each group, and behind each quantifier. */
    private static String withTicks(String text) {
        StringBuilder ticked = new StringBuilder();
        Matcher inClass = IN_CLASS.matcher(text);
        Matcher outside = OUTSIDE.matcher(text);
        int classes = 0;
        for (int at = 0; at < text.length(); ) {
            Matcher next = classes > 0 ? inClass : outside;
            String piece = next.find(at) ? next.group() : text.substring(at);
            at += piece.length();
            if (piece.startsWith("[")) {
                classes++;
            } else if (classes > 0 && piece.equals("]")) {
                classes--;
            } else if (classes == 0 && piece.equals(")")) {
                ticked.append(TICK);
            }
            ticked.append(piece);
            boolean goesOn = at < text.length() && "?*+{".indexOf(text.charAt(at)) >= 0;
            if (classes == 0 && piece.length() == 1 && "?*+}".contains(piece) && !goesOn) {
                ticked.append(TICK);
            }
        }
        return ticked.toString();
    }
}
