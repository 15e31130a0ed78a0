package io.ottla.broker.observe.telemetry;

import java.util.regex.Pattern;

/**
 * A client's text that a pattern may read only so often. The patterns of subscriptions have Java's syntax, as in Kafka.
 * They backtrack, and could take hours for an unlucky client id.
 */
final class MeteredText implements CharSequence {
    private static final int READS_MAX = 100_000;

    private final String text;
    private int reads;

    private static final class TooManyReads extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private MeteredText(String text) {
        this.text = text;
    }

    /** Tells if the pattern matches the whole text. False if that takes too many steps to find out. */
    static boolean matches(Pattern pattern, String text) {
        try {
            return pattern.matcher(new MeteredText(text))
                    .useTransparentBounds(true)
                    .matches();
        } catch (TooManyReads | StackOverflowError tooHard) {
            return false;
        }
    }

    private void count() {
        if (++reads > READS_MAX) {
            throw new TooManyReads();
        }
    }

    @Override
    public char charAt(int index) {
        count();
        return text.charAt(index);
    }

    /** A {@link io.ottla.controller.configdef.ClientPattern} asks this at each choice. */
    @Override
    public int length() {
        count();
        return text.length();
    }

    @Override
    public CharSequence subSequence(int start, int end) {
        return text.substring(start, end);
    }

    @Override
    public String toString() {
        return text;
    }
}
