package io.ottla.broker.status.rule;

import static io.ottla.broker.text.Words.some;

import io.ottla.broker.status.ClusterState;
import io.ottla.broker.status.Finding;
import io.ottla.broker.status.Kind;
import io.ottla.broker.status.Level;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The judgement of a cluster.
 *
 * @param findings the most urgent first
 */
public record Status(ClusterState state, List<Finding> findings) {
    public static Status of(ClusterState state) {
        List<Finding> findings = Stream.of(
                        NodeRules.apply(state),
                        DiskRules.apply(state),
                        ReplicaRules.apply(state),
                        SignRules.apply(state),
                        MirrorRules.apply(state),
                        GroupRules.apply(state),
                        ClientRules.apply(state),
                        RefusalRules.apply(state),
                        SettingRules.apply(state),
                        SpreadRules.apply(state),
                        ZoneRules.apply(state))
                .flatMap(List::stream)
                .map(finding -> finding.withOwnerAmong(state.owners()))
                .sorted(Comparator.comparing(Finding::kind))
                .toList();
        return new Status(state, findings);
    }

    /** The findings about the groups of a state, by the group's id. */
    public static Map<String, List<Finding>> ofGroups(ClusterState state) {
        return Stream.of(SignRules.apply(state), GroupRules.unlimited(state))
                .flatMap(List::stream)
                .filter(finding -> finding.subject().group() != null)
                .map(finding -> finding.withOwnerAmong(state.owners()))
                .sorted(Comparator.comparing(Finding::kind))
                .collect(Collectors.groupingBy(finding -> finding.subject().group()));
    }

    public Status without(Set<Kind> ignored) {
        return new Status(
                state,
                findings.stream().filter(one -> !ignored.contains(one.kind())).toList());
    }

    /** The findings that are more than notes. */
    public List<Finding> problems() {
        return findings.stream().filter(one -> one.kind().level() != Level.NOTE).toList();
    }

    /** The level of the worst problem, or else {@link Level#GOOD}. */
    public Level level() {
        return problems().stream().findFirst().map(one -> one.kind().level()).orElse(Level.GOOD);
    }

    /** The worst problem, or that only clients have problems, or that all is well. */
    public String verdict() {
        return problems().stream()
                .findFirst()
                .map(Finding::sentence)
                .or(this::onlyClientsFail)
                .orElseGet(this::allIsWell);
    }

    private Optional<String> onlyClientsFail() {
        String scope = state.gaps().isEmpty() ? "" : " in what you may see";
        boolean hasRunningGroupMissed = has(Kind.RECORDS_MISSED)
                && state.groups().stream()
                        .anyMatch(group -> !group.isEmpty() && group.missed().offsets() > 0);
        if (has(Kind.CLIENT_REFUSED) || hasRunningGroupMissed) {
            return Optional.of("The cluster is healthy" + scope + ", but clients have problems");
        }
        if (has(Kind.LAG_UNKNOWN)) {
            return Optional.of("The cluster is healthy" + scope + ", but the lag of a group is unknown");
        }
        // Such a group may be abandoned, or may run only at night.
        return has(Kind.RECORDS_MISSED)
                ? Optional.of("The cluster is healthy" + scope + ", but a group without members has missed records")
                : Optional.empty();
    }

    private boolean has(Kind kind) {
        return findings.stream().anyMatch(finding -> finding.kind() == kind);
    }

    private String allIsWell() {
        long topics = state.topics().stream().filter(one -> !one.isInternal()).count();
        return (state.gaps().isEmpty() ? "All is well: " : "All is well in what you may see: ")
                + some(state.brokers().size(), "broker") + ", " + some(topics, "topic") + ", "
                + state.groups().size() + (state.groups().size() == 1 ? " group" : " groups");
    }
}
