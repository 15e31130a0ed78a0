package io.ottla.compat.accidents;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The text that {@code ottla status} has printed, or its error message. */
record StatusAnswer(String text) {
    private static final Pattern FINDING = Pattern.compile(
            "^(BAD|WARNING|NOTE) ([a-z-]+): (.*)\n  Cause: (.*)\n  To do: .*\n(?:    (.*)\n)?", Pattern.MULTILINE);

    record Finding(boolean isNote, String kind, String sentence, String cause, Optional<String> command) {
        boolean names(int id) {
            return sentence.matches(".*[Bb]roker " + id + "\\b.*") || cause.contains("Broker " + id + " ");
        }
    }

    List<Finding> findings() {
        return FINDING.matcher(text)
                .results()
                .map(one -> new Finding(
                        one.group(1).equals("NOTE"),
                        one.group(2),
                        one.group(3),
                        one.group(4),
                        Optional.ofNullable(one.group(5))))
                .toList();
    }

    Optional<Finding> finding(String kind) {
        return findings().stream().filter(one -> one.kind().equals(kind)).findFirst();
    }

    /** False for an error message. */
    boolean isStatus() {
        return text.startsWith("All is well") || !findings().isEmpty();
    }

    List<Finding> problems() {
        return findings().stream().filter(one -> !one.isNote()).toList();
    }

    /** True if it has seen the whole cluster, and found no more than notes. The note of a refusal outlasts its accident. */
    boolean isAllWell() {
        return text.startsWith("All is well:") || text.startsWith("The cluster is healthy, but ");
    }
}
