package io.ottla.broker.status.watch;

import io.ottla.broker.status.Finding;
import io.ottla.broker.status.rule.Status;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The result of a survey, without any names of topics or groups.
 *
 * @param isComplete false if the survey has failed, has left out the groups, or was refused the cluster or some topics
 * @param counts the number of findings for each set of labels, such as {@code kind} and {@code level}. Labels are texts,
 *     so that a broker passes on the kinds of a later release
 */
public record FindingCounts(boolean isComplete, Map<Map<String, String>, Long> counts) {
    static final FindingCounts FAILED = new FindingCounts(false, Map.of());

    static FindingCounts of(Status status, boolean hasGroups) {
        return new FindingCounts(
                hasGroups && status.state().seesAllTopics(),
                status.findings().stream()
                        .collect(Collectors.groupingBy(
                                FindingCounts::labelsOf, LinkedHashMap::new, Collectors.counting())));
    }

    private static Map<String, String> labelsOf(Finding finding) {
        String kind = finding.kind().id();
        String level = finding.kind().level().id();
        return finding.owner()
                .map(owner -> Map.of("kind", kind, "level", level, "owner", owner))
                .orElseGet(() -> Map.of("kind", kind, "level", level));
    }
}
