package io.ottla.formats.json.pattern;

import java.util.function.LongConsumer;
import java.util.regex.Pattern;

/**
 * Searches with the JDK's engine, for patterns with lookarounds, backreferences, flags or long repeats. That engine can
 * take exponential time, so the text counts each access to it.
 */
final class BacktrackingEngine implements Engine {
    /**
     * An empty lookahead. It matches everywhere, and asks the text for its length. A pattern has one at each choice,
     * since {@code (|)(|)(|)} backtracks without reading a character.
     */
    static final String TICK = "(?=)";

    private static final int ACCESSES_A_STEP = 16;

    /** The JDK tries the parts of a character class in turn, so each access to a long pattern may cost more. */
    private static final int PATTERN_LENGTH_A_STEP = 500;

    private final Pattern pattern;
    private final int stepsOfRound;

    BacktrackingEngine(String source) {
        pattern = Pattern.compile(source);
        stepsOfRound = 1 + source.length() / PATTERN_LENGTH_A_STEP;
    }

    @Override
    public boolean finds(String text, LongConsumer meter) {
        meter.accept(stepsOfRound);
        // Only with transparent bounds does a lookahead ask for the length.
        return pattern.matcher(new CountedText(text, meter))
                .useTransparentBounds(true)
                .find();
    }

    private final class CountedText implements CharSequence {
        private final String text;
        private final LongConsumer meter;
        private int accesses;

        CountedText(String text, LongConsumer meter) {
            this.text = text;
            this.meter = meter;
        }

        private void count() {
            if (++accesses % ACCESSES_A_STEP == 0) {
                meter.accept(stepsOfRound);
            }
        }

        @Override
        public int length() {
            count();
            return text.length();
        }

        @Override
        public char charAt(int index) {
            count();
            return text.charAt(index);
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return new CountedText(text.substring(start, end), meter);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
