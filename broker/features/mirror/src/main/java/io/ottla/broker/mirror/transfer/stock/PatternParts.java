package io.ottla.broker.mirror.transfer.stock;

import io.ottla.broker.text.Names;
import io.ottla.controller.configdef.BoundedPattern;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the parts of a regular expression that match no name, and so may be misspelt. Pure. */
public final class PatternParts {
    /** An escaped character, a class of characters, the opening of a group, or any other character. */
    private static final Pattern TOKEN =
            Pattern.compile("\\\\Q.*?\\\\E|\\\\.|\\[[^]]*]|\\((?:\\?(?:<?[=!]|<\\w+>|[\\w-]*:?))?|.");

    private PatternParts() {}

    /** Returns a gap if an alternative of {@code --topics} matches none of the topics. */
    public static Optional<Gap> unmatchedTopics(String pattern, Collection<String> topics) {
        List<String> parts = unmatched(pattern, topics).stream()
                .map(part -> "'" + part + "'")
                .toList();
        return parts.isEmpty()
                ? Optional.empty()
                : Optional.of(Gap.Kind.UNMATCHED_TOPICS.gap(
                        "",
                        List.of(),
                        "no topic matches " + Names.shown(parts) + " in --topics",
                        "Check the spelling. The pattern must match whole names, and | separates them."));
    }

    /** Returns the alternatives, at any depth, by which no name matches. Those that exclude names do not count. */
    static List<String> unmatched(String pattern, Collection<String> names) {
        List<String> matching =
                names.stream().filter(BoundedPattern.of(pattern)).toList();
        if (matching.isEmpty()) {
            return pattern.equals(".*") ? List.of() : List.of(pattern);
        }
        record Alternative(int start, boolean excludes, boolean isFirst) {}
        String whole = "(?:" + pattern + ")";
        Deque<Alternative> open = new ArrayDeque<>();
        List<String> unmatched = new ArrayList<>();
        for (Matcher token = TOKEN.matcher(whole); token.find(); ) {
            boolean isBar = token.group().equals("|");
            if (token.group().startsWith("(")) {
                open.push(new Alternative(
                        token.end(),
                        token.group().endsWith("!")
                                || (!open.isEmpty() && open.peek().excludes()),
                        true));
            } else if ((isBar || token.group().equals(")")) && !open.isEmpty()) {
                Alternative ended = open.pop();
                String text = whole.substring(ended.start(), token.start());
                if ((isBar || !ended.isFirst())
                        && !ended.excludes()
                        && !text.isEmpty()
                        && !matching.contains(text)
                        && !isPassed(whole, ended.start(), matching)) {
                    unmatched.add(text);
                }
                if (isBar) {
                    open.push(new Alternative(token.end(), ended.excludes(), false));
                }
            }
        }
        return unmatched;
    }

    /** True if a name matches by way of this position. A reference to a group fails unless that group took part. */
    private static boolean isPassed(String pattern, int position, List<String> names) {
        try {
            String marked =
                    pattern.substring(0, position) + "(?<passed>)" + pattern.substring(position) + "\\k<passed>";
            return names.stream().anyMatch(BoundedPattern.of(marked));
        } catch (BoundedPattern.Unusable tooRare) {
            return true;
        }
    }
}
