package io.ottla.broker.mirror.keep;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.mirror.report.MirrorPlan;
import io.ottla.broker.mirror.source.MirrorChoice;
import io.ottla.broker.mirror.source.SourceCalls;
import io.ottla.broker.mirror.transfer.stock.PatternParts;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.WaitingRecords;
import io.ottla.broker.text.Names;
import io.ottla.broker.text.ShellWord;
import io.ottla.controller.access.Acl;
import io.ottla.controller.access.Operation;
import io.ottla.controller.configdef.BoundedPattern;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.wire.message.MetadataResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Tries a source with a user's choice, before anything is stored: the login, the rights, and the names of the topics. */
public record Planner(SourceCalls source, BrokerCalls own, ClusterView view, long nowMs) {
    /** A first copy, or a pause for repairs, may well take half an hour. */
    private static final long DELETE_RETENTION_MIN_MS = 3_600_000;

    /** A refusal names no more topics whose names are taken here. */
    private static final int CLASHES_MAX = 20;

    public MirrorPlan plan(MirrorPlan.Wish wish) {
        try {
            MetadataResponse metadata = describe(wish.source());
            Round round = new Round(wish.source(), view, own, source, metadata);
            checkCluster(round);
            var choice = new MirrorChoice(
                    Optional.of(wish.topics()), wish.groups(), wish.acls(), OptionalLong.empty(), Optional.empty());
            Predicate<String> isWanted = choice.wantedTopics();
            Map<String, Long> topics = new TreeMap<>();
            round.sourceTopics().stream()
                    .filter(topic -> isWanted.test(topic.name()))
                    .forEach(topic -> {
                        topics.put(topic.name(), (long) topic.partitions().size());
                        check(topic, round);
                    });
            List<MirrorPlan.Reversal> reversals =
                    wish.reverses() ? new ReversalPlanner(round, nowMs).plan(topics.keySet()) : List.of();
            checkNames(round, wish, topics.keySet());
            List<Acl> acls = wish.acls() ? AclCopies.ofSource(source, topics.keySet()) : List.of();
            List<String> warnings = new ArrayList<>();
            if (wish.acls()) {
                warnings.addAll(AclCopies.checkHosts(round, acls));
            }
            AclCopies.findExposed(
                    round,
                    topics.keySet().stream()
                            .filter(name -> round.topic(name) == null)
                            .collect(Collectors.toCollection(TreeSet::new)),
                    wish.acls());
            List<String> problems = round.problems();
            if (problems.isEmpty()) {
                Map<String, Map<String, String>> settings = new SourceSettings(round).read(topics.keySet());
                warnings.addAll(warnings(round, choice, topics.keySet(), settings));
                Optional<HiddenWaits> hidden = HiddenWaits.find(round, delayedIn(settings));
                // An older source may be the very cluster that this mirror is to replace.
                if (hidden.isPresent() && hidden.get().grant() == WaitingRecords.Grant.FORBIDDEN) {
                    problems = List.of(hidden.get().sentence());
                } else {
                    hidden.map(HiddenWaits::sentence).ifPresent(warnings::add);
                }
            }
            return new MirrorPlan(
                    metadata.clusterId(),
                    topics,
                    acls.stream().map(Acl::principal).distinct().sorted().toList(),
                    problems,
                    warnings,
                    reversals);
        } catch (IOException | BoundedPattern.Unusable e) {
            return MirrorPlan.failed(e.getMessage());
        }
    }

    private MetadataResponse describe(String name) throws IOException {
        try {
            return source.describe(Optional.empty(), true);
        } catch (IOException e) {
            String keys = MirrorChoice.key(name, "*");
            throw new IOException(e.getMessage() + ". Check the address, the protocol and the login in " + keys, e);
        }
    }

    private void checkCluster(Round round) throws IOException {
        String clusterId = round.metadata.clusterId();
        if (clusterId == null || clusterId.equals(view.image().clusterId())) {
            throw new IOException("the source's address leads to this cluster, or to one with the same id");
        }
        for (var mirror : round.mirrors.entrySet()) {
            String formerId = mirror.getValue().source().clusterId();
            if (!mirror.getValue().isPromoted() && !formerId.equals(clusterId)) {
                throw new IOException("the source is the cluster " + clusterId + " now, but " + mirror.getKey()
                        + " is copied from " + formerId + ". Give the new source another name");
            }
        }
    }

    private static void checkNames(Round round, MirrorPlan.Wish wish, Set<String> topics) {
        List<String> taken = topics.stream()
                .filter(name -> round.topic(name) != null && !round.mirrors.containsKey(name))
                .filter(name -> !wish.reverses() || round.view.settingsOf(name).isReadOnly())
                .limit(CLASHES_MAX)
                .toList();
        if (!taken.isEmpty()) {
            String narrower = "(?!(" + String.join("|", taken).replace(".", "[.]") + ")$)(" + wish.topics() + ")";
            round.problem(taken.stream().map(TopicCopies::describeClash).collect(Collectors.joining("; "))
                    + ". If the source was promoted in its place, use 'ottla mirror reverse'."
                    + " Delete such a topic here, unless its records are needed. Or leave it out by: --topics "
                    + ShellWord.of(narrower));
        }
    }

    private static void check(MetadataResponse.MetadataResponseTopic topic, Round round) {
        int needed = Operation.READ.bit() | Operation.DESCRIBE_CONFIGS.bit();
        int rights = topic.topicAuthorizedOperations();
        // Kafka before 2.3 does not tell. Nor does a source that sends 0, since a listed topic has at least Describe.
        if (rights != Integer.MIN_VALUE && rights != 0 && (rights & needed) != needed) {
            round.problem(
                    "the brokers' user at the source needs Read and DescribeConfigs on the topic " + topic.name());
        }
    }

    /** The groups themselves are not read, which would take too long on a large source. */
    private static List<String> warnings(
            Round round, MirrorChoice choice, Set<String> topics, Map<String, Map<String, String>> settings)
            throws IOException {
        round.findHidden(choice, topics);
        // If nothing stays behind, such a part is meant for later topics.
        boolean leavesSome = round.sourceTopics().stream()
                .anyMatch(topic -> !topic.name().startsWith("__") && !topics.contains(topic.name()));
        if (!topics.isEmpty() && leavesSome) {
            PatternParts.unmatchedTopics(choice.topics().orElseThrow(), topics).ifPresent(round.findings::lack);
        }
        List<String> hasty = settings.entrySet().stream()
                .filter(each -> forgetsSoon(each.getValue()))
                .map(Map.Entry::getKey)
                .toList();
        List<String> warnings = new ArrayList<>();
        if (!hasty.isEmpty()) {
            warnings.add(
                    "these compacted topics have a delete.retention.ms of under an hour, and stop as stale if their"
                            + " copy falls behind by half of it: " + Names.shown(hasty)
                            + ". At the source, raise it to 86400000 until the promotion.");
        }
        round.findings.gaps().forEach(gap -> warnings.add(gap.sentence() + ". " + gap.advice()));
        return warnings;
    }

    private static Set<String> delayedIn(Map<String, Map<String, String>> settings) {
        return settings.keySet().stream()
                .filter(name -> !settings.get(name)
                        .getOrDefault(OttlaConfigKeys.DELIVERY_DELAY_MS, "0")
                        .equals("0"))
                .collect(Collectors.toSet());
    }

    private static boolean forgetsSoon(Map<String, String> settings) {
        String keptMs = settings.get("delete.retention.ms");
        return settings.getOrDefault("cleanup.policy", "").contains("compact")
                && keptMs != null
                && Long.parseLong(keptMs.strip()) < DELETE_RETENTION_MIN_MS;
    }
}
