package io.ottla.broker.text;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;

/**
 * A regular expression from a client, in the syntax of RE2. It selects topics, transactional ids or records.
 *
 * <p>The size of an expression is limited, because other clients' expressions wait while it is compiled or matched.
 * RE2/J writes repetitions out, so {@code (ab){3}} counts like {@code (ab)(ab)(ab)}.
 */
public final class ClientRegex {
    /** The largest {@link #weight} of an expression. It allows a choice between a thousand topic names. */
    private static final int WEIGHT_MAX = 30_000;

    /** An operator counts as much as this many letters. RE2/J may need a step of recursion for it. */
    private static final int OPERATOR_WEIGHT = 20;

    /**
     * The length of the longest topic name. The time to compile a run of letters grows with the square of its length.
     * So each letter beyond this limit counts as an operator.
     */
    private static final int LETTERS_IN_A_ROW_MAX = 249;

    private final Pattern pattern;

    private ClientRegex(Pattern pattern) {
        this.pattern = pattern;
    }

    /** The expression cannot be used. The message gives the reason. */
    public static final class Unusable extends Exception {
        private static final long serialVersionUID = 1L;

        private Unusable(String reason, Throwable cause) {
            super(reason, cause);
        }
    }

    public static ClientRegex of(String regex) throws Unusable {
        if (weight(regex) > WEIGHT_MAX) {
            throw new Unusable("it is too large, with its repetitions written out", null);
        }
        try {
            return new ClientRegex(Pattern.compile(regex));
        } catch (PatternSyntaxException wrong) {
            throw new Unusable(wrong.getDescription(), wrong);
        } catch (StackOverflowError tooDeep) {
            throw new Unusable("it is nested too deeply", tooDeep);
        }
    }

    /**
     * Tells if the expression matches any part of the text.
     *
     * @throws Unusable like {@link #matches}
     */
    public boolean isFoundIn(CharSequence text) throws Unusable {
        try {
            return pattern.matcher(text).find();
        } catch (StackOverflowError tooDeep) {
            throw new Unusable("it is too deep to be matched", tooDeep);
        }
    }

    /**
     * Tells if the expression matches the whole name.
     *
     * @throws Unusable when the expression needs more stack than the thread has
     */
    public boolean matches(String name) throws Unusable {
        try {
            return pattern.matches(name);
        } catch (StackOverflowError tooDeep) {
            throw new Unusable("it is too deep to be matched", tooDeep);
        }
    }

    /**
     * Estimates the size of the expression with its repetitions written out. The estimate is never too low. It may be
     * too high, because the expression is not parsed. A count after a group is taken to repeat all text before it.
     */
    public static long weight(String regex) {
        long sum = 0;
        int lettersInARow = 0;
        for (int i = 0; i < regex.length() && sum <= WEIGHT_MAX; i++) {
            if (regex.charAt(i) == '{') {
                long times = largestCount(regex, i + 1);
                sum = mayEndGroup(regex, i) ? sum * times : sum + OPERATOR_WEIGHT * (times - 1);
            }
            lettersInARow = isLetter(regex, i) ? lettersInARow + 1 : 0;
            sum += lettersInARow > 0 && lettersInARow <= LETTERS_IN_A_ROW_MAX ? 1 : OPERATOR_WEIGHT;
        }
        return sum;
    }

    /**
     * True if the count at {@code end} may repeat a group. An empty quotation, {@code \Q\E}, may stand between the
     * group and the count.
     */
    private static boolean mayEndGroup(String regex, int end) {
        return regex.startsWith(")", end - 1) || regex.startsWith("\\E", end - 2);
    }

    /**
     * True for letters, digits, dots, underscores, hyphens and backslashes. False for a letter or digit after a
     * backslash, since the two may form an operator such as {@code \w}.
     */
    private static boolean isLetter(String regex, int at) {
        char c = regex.charAt(at);
        return Character.isLetterOrDigit(c) ? !regex.startsWith("\\", at - 1) : "._-\\".indexOf(c) >= 0;
    }

    /** The largest of the comma-separated numbers that begin at {@code start}; 1 when there is none. */
    private static long largestCount(String regex, int start) {
        long largest = 1;
        long number = 0;
        for (int i = start; i < regex.length() && "0123456789,".indexOf(regex.charAt(i)) >= 0; i++) {
            char c = regex.charAt(i);
            number = c == ',' ? 0 : Math.min(WEIGHT_MAX, number * 10 + c - '0');
            largest = Math.max(largest, number);
        }
        return largest;
    }
}
