package io.ottla.formats.json.pattern;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.PatternSyntaxException;

/** Compiles the patterns of one schema, each once. */
public final class Regexes {
    private static final int LENGTH_MAX = 20_000;

    /** RE2/J writes each repeat out, so a short pattern can be a huge program. The JDK's engine gets those. */
    private static final int PROGRAM_SIZE_MAX = 2_500;

    private static final int ALL_PROGRAMS_SIZE_MAX = 100_000;

    private final Map<String, Regex> compiled = new HashMap<>();
    private long sizeLeft = ALL_PROGRAMS_SIZE_MAX;

    /** @throws PatternSyntaxException if the source is no regular expression */
    public Regex compile(String source) {
        return compiled.computeIfAbsent(source, this::compileAnew);
    }

    private Regex compileAnew(String source) {
        if (source.length() > LENGTH_MAX) {
            throw new PatternSyntaxException("It has more than " + LENGTH_MAX + " characters", source, -1);
        }
        Translation translation = new Translation(source);
        if (translation.isRegular() && translation.size() <= Math.min(PROGRAM_SIZE_MAX, sizeLeft)) {
            sizeLeft -= translation.size();
            Optional<LinearEngine> linear = LinearEngine.of(translation.forRe2());
            if (linear.isPresent()) {
                boolean matchesAll = !translation.looksAhead() && linear.get().matchesEmpty();
                return new Regex(source, linear.get(), matchesAll);
            }
        }
        return new Regex(source, new BacktrackingEngine(translation.forJdk()), false);
    }
}
