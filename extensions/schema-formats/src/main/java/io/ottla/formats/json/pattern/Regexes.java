package io.ottla.formats.json.pattern;

import io.ottla.registry.format.Footprint;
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

    private static final int PATTERN_BYTES = 600;
    private static final int INSTRUCTION_BYTES = 150;
    private static final int CHARACTER_BYTES = 80;
    private static final int TRANSLATED_CHARACTER_BYTES = 4;

    private final Map<String, Regex> compiled = new HashMap<>();
    private final Footprint footprint;
    private long sizeLeft = ALL_PROGRAMS_SIZE_MAX;

    public Regexes(Footprint footprint) {
        this.footprint = footprint;
    }

    /** @throws PatternSyntaxException if the source is no regular expression */
    public Regex compile(String source) {
        return compiled.computeIfAbsent(source, this::compileAnew);
    }

    private Regex compileAnew(String source) {
        if (source.length() > LENGTH_MAX) {
            throw new PatternSyntaxException("It has more than " + LENGTH_MAX + " characters", source, -1);
        }
        Translation translation = new Translation(source);
        footprint.keep(PATTERN_BYTES
                + (long) CHARACTER_BYTES * source.length()
                + (long) TRANSLATED_CHARACTER_BYTES * translation.forJdk().length());
        if (translation.isRegular() && translation.size() <= Math.min(PROGRAM_SIZE_MAX, sizeLeft)) {
            footprint.keep(INSTRUCTION_BYTES * translation.size());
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
