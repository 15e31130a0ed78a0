package io.ottla.controller.configdef;

import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * A regular expression from an operator, which is matched with the names that clients choose. It has Java's syntax, and
 * must match a whole name. Immutable.
 *
 * <p>Java's matcher backtracks. For example, {@code (([a-z]+-?)+\.)+events} needs hours to refuse a name of 40 letters.
 * So a match counts its accesses to the name, and ends at a limit. But {@code (|)(|)(|)} backtracks without any access.
 * So the compiled pattern has a tick behind each choice: an empty lookahead, which asks the name for its length.
 */
public final class BoundedPattern implements Predicate<String> {
    /** A few milliseconds. That is enough for a choice between a thousand expressions such as {@code .*-orders}. */
    private static final int DEFAULT_STEPS_MAX = 1_000_000;

    /** An error message shows this many characters of a pattern or a name. */
    private static final int SHOWN_MAX = 100;

    private static final String TICK = "(?=)";

    /** An alternative that never matches. For a leading literal, Java builds a search table in quadratic time. */
    private static final String PREFIX = "(?!)|";

    /** A comment could hide the structure from {@link #withTicks}, and a repeat of nothing has no ticks inside. */
    private static final Pattern WITHOUT_TICKS = Pattern.compile("\\(\\?[a-zA-Z]{0,9}x|(?<!\\\\x)\\{[0-9]{4}");

    /** The pieces that are copied whole, in a character class too: quotes, escapes, and the opening of a class. */
    private static final String LITERAL = "\\\\Q.*?(?:\\\\E|\\z)|\\\\c?.|\\[\\^?]?";

    private static final Pattern IN_CLASS = Pattern.compile(LITERAL + "|.", Pattern.DOTALL);
    private static final Pattern OUTSIDE = Pattern.compile(LITERAL + "|\\(\\?(?:[a-zA-Z-]*\\))?|.", Pattern.DOTALL);

    private final String text;
    private final Pattern pattern;
    private final int stepsMax;

    /** The pattern has a wrong syntax, or cannot be matched with a name. The message says which. */
    public static final class Unusable extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private Unusable(String pattern, String cause) {
            super("the pattern " + shown(pattern) + " " + cause);
        }
    }

    private BoundedPattern(String text, Pattern pattern, int stepsMax) {
        this.text = text;
        this.pattern = pattern;
        this.stepsMax = stepsMax;
    }

    /** @throws Unusable when the syntax is wrong */
    public static BoundedPattern of(String text) {
        return of(text, DEFAULT_STEPS_MAX);
    }

    /** @throws Unusable when the syntax is wrong */
    public static BoundedPattern of(String text, int stepsMax) {
        try {
            // This comes first, since a tick could complete a wrong expression.
            Pattern plain = Pattern.compile(PREFIX + text);
            return new BoundedPattern(
                    text, takesTicks(text) ? Pattern.compile(PREFIX + withTicks(text)) : plain, stepsMax);
        } catch (PatternSyntaxException e) {
            throw new Unusable(text, "is no regular expression (" + e.getDescription() + ")");
        }
    }

    /** False if a match counts only its accesses to the name. */
    static boolean takesTicks(String text) {
        return !WITHOUT_TICKS.matcher(text).find();
    }

    public String text() {
        return text;
    }

    /** @throws Unusable when the match needs too many steps, or more stack than the thread has */
    @Override
    public boolean test(String name) {
        try {
            // Only with transparent bounds does a lookahead ask for the length.
            return pattern.matcher(new MeteredText(name, stepsMax))
                    .useTransparentBounds(true)
                    .matches();
        } catch (MeteredText.TooManyReads | StackOverflowError tooHard) {
            throw new Unusable(
                    text,
                    "takes too many steps for the name " + shown(name)
                            + ". Write a simpler pattern: in place of a repeated group such as '([a-z]+-?)+',"
                            + " repeat a class such as '[a-z-]+'");
        }
    }

    private static String shown(String text) {
        String start = text.length() > SHOWN_MAX ? text.substring(0, SHOWN_MAX) + "..." : text;
        return "'" + start.replaceAll("\\p{Cc}", "?") + "'";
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
