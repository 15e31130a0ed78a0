package io.ottla.broker.status.rule;

import static io.ottla.broker.status.Finding.CONNECTION;
import static io.ottla.broker.text.Words.some;

import io.ottla.broker.status.ClusterState;
import io.ottla.broker.status.ClusterState.Partition;
import io.ottla.broker.status.ClusterState.Topic;
import io.ottla.broker.status.Finding;
import io.ottla.broker.status.Kind;
import io.ottla.broker.status.Subject;
import io.ottla.broker.text.Words;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The rules for settings that endanger data or writes. A single broker has no choice in them. */
final class SettingRules {
    private static final int REPLICAS_ADVISED = 3;

    /** A command names at most this many topics. */
    private static final int NAMED_MAX = 10;

    private SettingRules() {}

    static List<Finding> apply(ClusterState state) {
        if (state.brokers().size() < 2) {
            return List.of();
        }
        return Stream.of(
                        topics(state, one -> one.replicas().size() == 1).map(names -> singleReplica(state, names)),
                        names(state.topics().stream().filter(Topic::electsUnclean))
                                .map(SettingRules::unclean),
                        topics(state, one -> one.minInSync() == 1 && one.replicationFactor() >= REPLICAS_ADVISED)
                                .map(SettingRules::minInSyncLow),
                        topics(
                                        state,
                                        one -> one.replicas().size() > 1
                                                && one.needed()
                                                        == one.replicas().size())
                                .map(names -> minInSyncHigh(state, names)))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<List<String>> topics(ClusterState state, Predicate<Partition> isHit) {
        return names(state.topics().stream()
                .filter(topic -> topic.partitions().stream().anyMatch(isHit)));
    }

    private static Optional<List<String>> names(Stream<Topic> topics) {
        return Optional.of(topics.map(Topic::name).toList()).filter(names -> !names.isEmpty());
    }

    private static Finding about(Kind kind, List<String> names, String rest, String cause) {
        return Finding.of(kind, Subject.ofTopic(names.getFirst()), some(names.size(), "topic") + " " + rest)
                .concerning(names)
                .because("This concerns " + Words.firstOf(names.getFirst(), names.size()) + ". " + cause);
    }

    /**
     * Advises three replicas for these topics, or as many as there are brokers. New replicas count towards {@code
     * min.insync.replicas} before they have the records, so a higher minimum has to go first.
     *
     * @param advice a sentence without its end
     */
    private static Finding addReplicas(Finding finding, ClusterState state, List<String> topics, String advice) {
        Set<String> named = Set.copyOf(topics);
        Optional<Partition> strict = state.partitions()
                .filter(one -> named.contains(one.name().topic())
                        && one.minInSync() > one.replicas().size())
                .findFirst();
        if (strict.isPresent()) {
            return finding.remedy(
                    advice + ". With this min.insync.replicas, acks=all would fail until they are copied. So first"
                            + " lower it for each topic, and ask again:",
                    lower(
                            strict.get().name().topic(),
                            "min.insync.replicas=" + strict.get().replicas().size()));
        }
        int replicas = Math.min(REPLICAS_ADVISED, state.brokers().size());
        List<String> first = topics.subList(0, Math.min(NAMED_MAX, topics.size()));
        boolean doAllRun = state.runningIds().size() == state.brokers().size();
        return finding.remedy(
                advice
                        + (doAllRun ? "" : " once all brokers run")
                        + (first.equals(topics) ? ":" : ". Begin with these topics, and ask again:"),
                "balance",
                "--replicas",
                Integer.toString(replicas),
                "--apply",
                "--topic=" + String.join(",", first),
                CONNECTION);
    }

    private static String[] lower(String topic, String setting) {
        return new String[] {"configs", "--alter", "--topic=" + topic, "--add-config", setting, "--force", CONNECTION};
    }

    private static String[] set(String topic, String setting) {
        return new String[] {"configs", "--alter", "--topic=" + topic, "--add-config", setting, CONNECTION};
    }

    private static Finding singleReplica(ClusterState state, List<String> names) {
        Finding finding = about(
                Kind.SINGLE_REPLICA,
                names,
                "with a single replica",
                "The loss of one disk destroys records, and each restart is an outage.");
        return addReplicas(finding, state, names, "Add replicas");
    }

    private static Finding unclean(List<String> names) {
        return about(
                        Kind.UNCLEAN_ELECTIONS,
                        names,
                        "with unclean.leader.election.enable=true",
                        "A replica that lacks acknowledged records may become the leader.")
                .remedy("Turn it off for each topic:", set(names.getFirst(), "unclean.leader.election.enable=false"));
    }

    private static Finding minInSyncLow(List<String> names) {
        return about(
                        Kind.MIN_INSYNC_LOW,
                        names,
                        "with min.insync.replicas=1",
                        "While followers are away, acks=all confirms records that only one disk has.")
                .remedy("Raise it for each topic:", set(names.getFirst(), "min.insync.replicas=2"));
    }

    private static Finding minInSyncHigh(ClusterState state, List<String> names) {
        Finding finding = about(
                Kind.MIN_INSYNC_HIGH,
                names,
                "with no replica beyond min.insync.replicas",
                "While any of its brokers restarts, acks=all fails.");
        int replicas = state.partitions()
                .filter(one -> one.name().topic().equals(names.getFirst()))
                .mapToInt(one -> one.replicas().size())
                .min()
                .orElseThrow();
        if (replicas >= REPLICAS_ADVISED) {
            return finding.remedy(
                    "Lower it for each topic:", lower(names.getFirst(), "min.insync.replicas=" + (replicas - 1)));
        }
        return state.brokers().size() > replicas
                ? addReplicas(finding, state, names, "Add replicas")
                : finding.remedy("Add a broker and replicas, or lower min.insync.replicas.");
    }
}
