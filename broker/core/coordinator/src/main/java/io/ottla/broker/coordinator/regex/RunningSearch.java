package io.ottla.broker.coordinator.regex;

import io.ottla.broker.coordinator.regex.RegexSearch.Found;
import io.ottla.broker.text.ClientRegex;
import java.util.Collections;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A search and its progress. A match counts as one step for each character of the name and each unit of the
 * expression's {@linkplain ClientRegex#weight weight}. Owned by the thread of a {@link RegexQueue}.
 */
final class RunningSearch {
    /** To compile an expression counts like a match with a name of this length. */
    private static final int COMPILING_CHARACTERS = 100;

    /** The weight of an expression that is too large to be compiled is only known to be higher than this. */
    private static final int WEIGHT_MAX = 30_000;

    private static final int LOAD_OF_SEARCH = 4_000;
    private static final int LOAD_OF_NAME = 4;

    final RegexSearch search;
    final RegexSearch.Listener listener;

    /** A newer search has a higher number. */
    final long number;

    /** The room that the search takes in the queue. Even the largest search leaves room for others. */
    final long load;

    private final Map<String, Found> found = new TreeMap<>();
    private int regexIndex;

    // The progress with the expression at regexIndex.
    private Iterator<String> names;
    private SortedSet<String> matching;
    private Optional<String> failure;

    RunningSearch(RegexSearch search, RegexSearch.Listener listener, long number) {
        this.number = number;
        this.search = search;
        this.listener = listener;
        long weight =
                search.regexes().stream().mapToLong(RunningSearch::weight).max().orElse(0);
        long ofNames = (long) LOAD_OF_NAME * search.names().size();
        this.load = Math.min(LOAD_OF_SEARCH + weight + ofNames, RegexQueue.LOAD_MAX / 4);
        beginRegex();
    }

    private static long weight(String regex) {
        return Math.min(ClientRegex.weight(regex), WEIGHT_MAX) + 1;
    }

    boolean isDone() {
        return regexIndex == search.regexes().size();
    }

    Map<String, Found> found() {
        return Collections.unmodifiableMap(found);
    }

    /** Goes on for about {@code stepsMax}, and returns the steps taken. A single match cannot be interrupted. */
    long advance(long stepsMax, CompiledRegexes compiled) {
        long steps = 0;
        while (!isDone() && steps < stepsMax) {
            String regex = search.regexes().get(regexIndex);
            long weight = weight(regex);
            steps += compiled.has(regex) ? weight : weight * COMPILING_CHARACTERS;
            try {
                steps += match(compiled.of(regex), weight, stepsMax - steps);
                if (!names.hasNext()) {
                    endRegex(new Found(matching, true, failure));
                }
            } catch (ClientRegex.Unusable invalid) {
                endRegex(new Found(new TreeSet<>(), false, Optional.of(invalid.getMessage())));
            }
        }
        return steps;
    }

    /** Matches at least one name, so that a search ends even if each of its turns has to compile. */
    private long match(ClientRegex pattern, long weight, long stepsMax) {
        long steps = 0;
        while (names.hasNext() && (steps == 0 || steps < stepsMax)) {
            String name = names.next();
            steps += weight * (name.length() + 1);
            try {
                if (pattern.matches(name)) {
                    matching.add(name);
                }
            } catch (ClientRegex.Unusable tooDeep) {
                failure = Optional.of(tooDeep.getMessage());
            }
        }
        return steps;
    }

    private void endRegex(Found result) {
        found.put(search.regexes().get(regexIndex++), result);
        beginRegex();
    }

    private void beginRegex() {
        names = search.names().iterator();
        matching = new TreeSet<>();
        failure = Optional.empty();
    }
}
