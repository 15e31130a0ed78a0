package io.ottla.broker.cli.move;

import io.ottla.broker.config.SafeDefaults;
import io.ottla.broker.config.TrialStart;
import io.ottla.broker.config.UnknownKeys;
import io.ottla.broker.node.NodeConfigs;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.broker.tier.export.KafkaSegmentTopic;
import io.ottla.controller.configdef.ConfigDefinitions;
import io.ottla.controller.decide.FeaturePolicy;
import io.ottla.controller.image.FeatureRange;
import io.ottla.controller.image.MetadataVersion;
import io.ottla.controller.quorum.FetchMessages;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Tells if Ottla can take the place of a cluster's nodes. Brokers or topics with the same finding share an entry. */
public final class MoveReport {
    private static final int SUBJECTS_SHOWN = 10;
    private static final String CLUSTER = Finding.CLUSTER;

    private final Map<Text, Set<String>> obstacles = new LinkedHashMap<>();
    private final Map<Text, Set<String>> notes = new LinkedHashMap<>();
    private final ClusterFacts cluster;
    private final Set<SafeDefaults.Row> newDefaults = new LinkedHashSet<>();
    private boolean hasFile;

    /** A finding without its subject. */
    private record Text(String finding, Optional<String> step) {}

    public MoveReport(ClusterFacts cluster) {
        this.cluster = cluster;
        checkLevels();
        cluster.brokers().forEach(this::check);
        cluster.topics().forEach(this::check);
    }

    /** Adds the verdict on a node's file. */
    public void addFile(TrialStart trial) {
        hasFile = true;
        add(Finding.FILE, trial);
    }

    /** Lists the defaults that a node with this file gets, in place of those for the running brokers' settings. */
    public void useDefaultsOf(Map<String, String> file) {
        newDefaults.clear();
        newDefaults.addAll(SafeDefaults.inForce(file));
    }

    public void add(List<Finding> findings) {
        for (Finding finding : findings) {
            finding.step()
                    .ifPresentOrElse(
                            step -> obstacle(finding.subject(), finding.text(), step),
                            () -> note(finding.subject(), finding.text()));
        }
    }

    public boolean hasObstacles() {
        return !obstacles.isEmpty();
    }

    private void checkLevels() {
        if (!cluster.levels().containsKey(MetadataVersion.FEATURE)) {
            obstacle(
                    CLUSTER,
                    "it has no metadata.version, so it runs with ZooKeeper or with an early KRaft",
                    "Upgrade to Kafka 3.9, and complete the migration to KRaft.");
        }
        cluster.levels().forEach((feature, level) -> {
            FeatureRange range = FeaturePolicy.CURRENT.supported(feature);
            if (!range.contains(level)) {
                obstacle(
                        CLUSTER,
                        feature + " is " + level + ", and Ottla supports " + range.min() + " to " + range.max(),
                        level < range.min()
                                ? "Run kafka-features upgrade --feature " + feature + "=" + range.min()
                                : "Use a newer Ottla, or run kafka-features downgrade --feature " + feature + "="
                                        + range.max());
            }
        });
    }

    private void check(ClusterFacts.Broker broker) {
        String subject = "broker " + broker.id();
        if (FetchMessages.SENT.intersect(broker.fetchVersions()).isEmpty()) {
            obstacle(
                    subject,
                    "its release is too old to share a cluster with Ottla",
                    "Upgrade to Kafka 3.9 or later, or stop all nodes for the move.");
        }
        add(NodeCheck.migration(subject, broker.configs().set()));
        add(StoredSettings.ofBroker(subject, broker.configs().dynamicKeys()));
        Map<String, String> keys = new TreeMap<>(broker.configs().set());
        // Some keys, such as the throttles, exist only as dynamic keys.
        keys.keySet().removeIf(key -> broker.configs().dynamicKeys().contains(key) && !UnknownKeys.isKnown(key));
        add(subject, TrialStart.ofDescribed(keys, NodeConfigs.featureKeys()));
        // Only Ottla has this key, and it hides the value.
        if (!keys.containsKey(SafeDefaults.KEY)) {
            newDefaults.addAll(SafeDefaults.inForce(keys));
        }
        broker.configs()
                .defaults()
                .forEach((name, value) -> ConfigDefinitions.broker()
                        .find(name)
                        // These keys decide which records are accepted and kept.
                        .filter(key -> name.startsWith("log.") && !value.equals(key.defaultText()))
                        .ifPresent(key -> note(
                                subject,
                                "the default of " + name + " becomes " + key.defaultText() + "; set it to " + value
                                        + " to keep the present value")));
    }

    private void add(String subject, TrialStart trial) {
        for (TrialStart.Refused refused : trial.refusals()) {
            obstacle(
                    subject,
                    refused.message(),
                    refused.key().isEmpty()
                            ? "Correct these settings."
                            : "Give " + refused.key() + " an allowed value, or remove it.");
        }
        for (TrialStart.Ignored ignored : trial.ignored()) {
            obstacle(
                    subject,
                    ignored.message(),
                    "Correct or remove " + String.join(", ", ignored.keys()) + ", once nothing relies on it.");
        }
        trial.warnings().forEach(warning -> note(subject, warning));
    }

    private void check(ClusterFacts.Topic topic) {
        String subject = "topic " + topic.name();
        if (topic.isTiered()) {
            note(subject, "it is tiered. Ottla cannot read segments that the plug-in has ever compressed or encrypted");
            if (cluster.topics().stream().noneMatch(other -> other.name().equals(KafkaSegmentTopic.NAME))) {
                obstacle(
                        subject,
                        "it is tiered, but no topic " + KafkaSegmentTopic.NAME
                                + " shows, so Kafka would not learn of Ottla's uploads",
                        "Use Kafka's own remote.log.metadata.manager.class.name, and run the check as a user that may see this topic.");
            }
        }
        add(StoredSettings.of(subject, topic.overrides(), ConfigDefinitions.topic()));
        if (topic.inSyncReplicas() <= topic.minInSyncReplicas()) {
            note(subject, "a partition has no in-sync replica to spare, so its clients wait while a node restarts");
        }
    }

    private void obstacle(String subject, String problem, String step) {
        obstacles
                .computeIfAbsent(new Text(problem, Optional.of(step)), any -> new LinkedHashSet<>())
                .add(subject);
    }

    private void note(String subject, String text) {
        notes.computeIfAbsent(new Text(text, Optional.empty()), any -> new LinkedHashSet<>())
                .add(subject);
    }

    /** The report for the user. Its last line is the verdict. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add("Brokers: " + cluster.brokers().size() + ". Topics: "
                + cluster.topics().size() + ". Levels: "
                + cluster.levels().entrySet().stream().map(Object::toString).collect(Collectors.joining(", ")));
        if (!newDefaults.isEmpty()) {
            lines.add("");
            lines.add("Ottla has safer defaults. To keep Kafka's, set " + SafeDefaults.KEY + "=" + SafeDefaults.OF_KAFKA
                    + " on each node, or give single keys other values:");
            newDefaults.forEach(
                    row -> lines.addAll(List.of("  " + row.key() + "=" + row.value(), "    " + row.change() + ".")));
        }
        list("Note", notes, lines);
        list("Obstacle", obstacles, lines);
        lines.add("");
        if (!hasFile) {
            lines.add(
                    "Not checked: secrets, certificates, the store of tiered topics, the JVM's options, the metadata log with the settings of groups, and the settings of nodes that are only controllers. Run with --config on each node.");
        }
        lines.add(
                hasObstacles()
                        ? "Ottla cannot take this cluster's place yet. Obstacles: " + obstacles.size()
                        : "No obstacle: Ottla can take this cluster's place.");
        return lines;
    }

    public JsonObject toJson() {
        return new JsonObject()
                .put("canMove", !hasObstacles())
                .put("fileChecked", hasFile)
                .put("obstacles", obstacles.entrySet(), each -> toJson(each.getKey(), each.getValue()))
                .put(
                        "newDefaults",
                        newDefaults,
                        row -> new JsonObject()
                                .put("key", row.key())
                                .put("value", row.value())
                                .put("text", row.change()))
                .put("notes", notes.entrySet(), each -> toJson(each.getKey(), each.getValue()));
    }

    private static JsonObject toJson(Text text, Set<String> subjects) {
        JsonObject json =
                new JsonObject().putTexts("subjects", List.copyOf(subjects)).put("text", text.finding());
        text.step().ifPresent(step -> json.put("toDo", step));
        return json;
    }

    private static void list(String kind, Map<Text, Set<String>> findings, List<String> lines) {
        findings.forEach((text, subjects) -> {
            int shown = Math.min(subjects.size(), SUBJECTS_SHOWN);
            lines.add("");
            lines.add(kind + " for " + String.join(", ", List.copyOf(subjects).subList(0, shown))
                    + (shown < subjects.size() ? " and " + (subjects.size() - shown) + " more:" : ":"));
            lines.add("  " + text.finding());
            text.step().ifPresent(step -> lines.add("  To do: " + step));
        });
    }
}
