package io.ottla.broker.mirror.transfer;

import io.ottla.controller.configdef.BoundedPattern;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The names that a regular expression spells out. Pure.
 *
 * <p>For example, {@code billing|report-(eu|us)|test.*} spells out {@code billing}, {@code report-eu} and {@code
 * report-us}, and matches further names. A single dot counts as a dot.
 *
 * @param areAll false if the expression also matches names that it does not spell out
 */
public record GroupNames(Set<String> names, boolean areAll) {
    /** Each name may cost requests in each round of a mirror. */
    private static final int NAMES_MAX = 2_000;

    private static final GroupNames EMPTY_TEXT = only("");
    private static final GroupNames UNKNOWN = new GroupNames(Set.of(), false);

    /** A quotation, an escaped character, a class, the opening of a group, a quantifier, or any other character. */
    private static final Pattern TOKEN = Pattern.compile(
            "(?s)\\\\Q.*?(?:\\\\E|$)|\\\\.|\\[[^]]*]|\\((?:\\?(?:<?[=!]|<\\w+>|[\\w-]*:?))?|(?:[*+?]|\\{[\\d,]*})[?+]?|.");

    public static GroupNames of(String pattern) {
        Deque<String> tokens = new ArrayDeque<>();
        TOKEN.matcher(pattern).results().forEach(token -> tokens.add(token.group()));
        GroupNames found = alternatives(tokens);
        Set<String> names = new TreeSet<>(found.names);
        names.remove("");
        names.removeIf(BoundedPattern.of(pattern).negate());
        return new GroupNames(names, found.areAll && tokens.isEmpty());
    }

    private static GroupNames only(String text) {
        return new GroupNames(Set.of(text), true);
    }

    /** Reads up to the end of the present group, and takes its closing parenthesis too. */
    private static GroupNames alternatives(Deque<String> tokens) {
        GroupNames all = new GroupNames(Set.of(), true);
        GroupNames sequence = EMPTY_TEXT;
        for (String token = tokens.poll(); token != null && !token.equals(")"); token = tokens.poll()) {
            if (token.equals("|")) {
                all = all.or(sequence);
                sequence = EMPTY_TEXT;
            } else {
                sequence = sequence.then(quantified(atom(token, tokens), tokens));
            }
        }
        return all.or(sequence);
    }

    private static GroupNames atom(String token, Deque<String> tokens) {
        if (token.startsWith("(")) {
            GroupNames inner = alternatives(tokens);
            if (token.endsWith("!") || token.endsWith("=")) {
                return EMPTY_TEXT;
            }
            // A flag such as (?i) makes the names match in other spellings too.
            return token.matches("\\(\\?[\\w-]+:?") ? inner.or(UNKNOWN) : inner;
        }
        if (token.startsWith("\\Q")) {
            return only(token.substring(2).replace("\\E", ""));
        }
        if (token.startsWith("\\")) {
            return token.matches("\\\\\\W") ? only(token.substring(1)) : UNKNOWN;
        }
        if (token.startsWith("[")) {
            return charactersIn(token);
        }
        return token.equals("^") || token.equals("$") ? EMPTY_TEXT : only(token);
    }

    /** Spells out a class such as {@code [.]}, {@code [ab]} or {@code [1-3]}. */
    private static GroupNames charactersIn(String token) {
        if (!token.matches("\\[[\\w.$-]+]")) {
            return UNKNOWN;
        }
        return bounded(
                IntStream.range(' ', 128)
                        .mapToObj(Character::toString)
                        .filter(Pattern.compile(token).asMatchPredicate()),
                true);
    }

    private static GroupNames quantified(GroupNames atom, Deque<String> tokens) {
        if (tokens.isEmpty() || !tokens.peek().matches("[*+?{].*")) {
            return atom;
        }
        return tokens.remove().startsWith("?") ? atom.or(EMPTY_TEXT) : UNKNOWN;
    }

    private GroupNames or(GroupNames other) {
        return bounded(Stream.concat(names.stream(), other.names.stream()), areAll && other.areAll);
    }

    private GroupNames then(GroupNames next) {
        if ((long) names.size() * next.names.size() > NAMES_MAX) {
            return UNKNOWN;
        }
        return bounded(
                names.stream().flatMap(start -> next.names.stream().map(end -> start + end)), areAll && next.areAll);
    }

    private static GroupNames bounded(Stream<String> names, boolean areAll) {
        Set<String> kept = names.limit(NAMES_MAX).collect(Collectors.toCollection(TreeSet::new));
        return new GroupNames(kept, areAll && kept.size() < NAMES_MAX);
    }
}
