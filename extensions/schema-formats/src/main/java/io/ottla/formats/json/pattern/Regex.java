package io.ottla.formats.json.pattern;

import io.ottla.formats.json.text.Printing;
import java.util.function.LongConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A pattern of a schema. Two are equal if their sources are. Any thread may use it. */
public final class Regex implements Comparable<Regex> {
    /** Plain characters after an anchor, without a last one that may be left out. */
    private static final Pattern PREFIX = Pattern.compile("\\^([\\w/:-]*)(?![?*{])");

    private final String source;
    private final Engine engine;
    private final boolean matchesAll;
    private final String prefix;

    Regex(String source, Engine engine, boolean matchesAll) {
        this.source = source;
        this.engine = engine;
        this.matchesAll = matchesAll;
        Matcher start = PREFIX.matcher(source);
        prefix = source.indexOf('|') < 0 && start.lookingAt() ? start.group(1) : "";
    }

    public String source() {
        return source;
    }

    /**
     * Tells if a part of the text matches.
     *
     * @param meter gets the steps, and throws to end the search
     * @throws TooCostlyException if the search needs too much stack
     */
    public boolean finds(String text, LongConsumer meter) {
        try {
            return engine.finds(text, meter);
        } catch (StackOverflowError overflow) {
            // Both engines recurse, and neither has a limit of its own. A search changes nothing that is shared.
            throw new TooCostlyException("needs too much stack for the pattern " + Printing.quoted(source));
        }
    }

    /** Tells if each text is known to match, as with {@code .*}. */
    public boolean matchesAll() {
        return matchesAll;
    }

    /** Tells if the two are known to share no match, since they demand different starts. */
    public boolean excludes(Regex other) {
        return !prefix.startsWith(other.prefix) && !other.prefix.startsWith(prefix);
    }

    @Override
    public int compareTo(Regex other) {
        return source.compareTo(other.source);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Regex regex && source.equals(regex.source);
    }

    @Override
    public int hashCode() {
        return source.hashCode();
    }
}
