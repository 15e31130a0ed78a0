package io.ottla.formats.json.pattern;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.Optional;
import java.util.function.LongConsumer;

/** Searches with RE2/J. Its worst case is the text's length times the program's size, and is paid in advance. */
record LinearEngine(Pattern pattern, boolean matchesEmpty) implements Engine {
    /** High, since most searches run only a few instructions for each character. */
    private static final int INSTRUCTIONS_A_STEP = 64;

    /** Returns empty if RE2/J cannot take the pattern. */
    static Optional<LinearEngine> of(String source) {
        try {
            Pattern pattern = Pattern.compile(source);
            return Optional.of(new LinearEngine(pattern, pattern.matches("")));
        } catch (PatternSyntaxException | StackOverflowError refused) {
            return Optional.empty();
        }
    }

    @Override
    public boolean finds(String text, LongConsumer meter) {
        meter.accept(1 + (text.length() + 1L) * pattern.programSize() / INSTRUCTIONS_A_STEP);
        return pattern.matcher(text).find();
    }
}
