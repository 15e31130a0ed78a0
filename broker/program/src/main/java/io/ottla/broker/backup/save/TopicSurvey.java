package io.ottla.broker.backup.save;

import io.ottla.broker.backup.format.Point;
import io.ottla.broker.backup.format.SharedMaps;
import io.ottla.broker.backup.format.TopicFacts;
import io.ottla.broker.backup.job.Job;
import io.ottla.broker.mirror.keep.CopiedSettings;
import io.ottla.broker.observe.status.Names;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.peer.client.Parts;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.Topics;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.controller.configdef.TopicMirror;
import io.ottla.controller.image.ConfigResource;
import io.ottla.wire.message.MetadataResponse;
import io.ottla.wire.message.MetadataResponse.MetadataResponseTopic;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Reads the topics that a run saves, with their settings. Each broker tells its own defaults, and a mistyped one would
 * delete or compact the restored records. So two brokers have to agree. For one attempt.
 */
final class TopicSurvey {
    /** An answer has all keys of each topic, which takes much heap. */
    private static final int TOPICS_OF_REQUEST_MAX = 200;

    /** The values by which a restored topic keeps all its records. */
    private static final Map<String, String> KEEP_ALL =
            Map.of("retention.ms", "-1", "retention.bytes", "-1", "cleanup.policy", "");

    private final BrokerCalls brokers;
    private final Job job;
    private final Consumer<String> forbidden;
    private final SharedMaps maps = new SharedMaps();
    private final Map<String, TopicFacts> former = new HashMap<>();

    /** The topics for which a further broker is asked. */
    private final Map<String, MetadataResponseTopic> open = new TreeMap<>();

    private final Map<String, List<TopicFacts>> answers = new HashMap<>();
    private final Map<String, TopicFacts> found = new TreeMap<>();

    private final Set<String> unconfirmed = new TreeSet<>();

    /** @param forbidden learns each topic whose settings the user may not read */
    TopicSurvey(BrokerCalls brokers, Job job, Point base, Consumer<String> forbidden) {
        this.forbidden = forbidden;
        this.brokers = brokers;
        this.job = job;
        base.topics().forEach(topic -> former.put(topic.name(), topic.facts()));
    }

    /** Leaves out the brokers' own topics, and those that a restore has yet to finish. */
    List<TopicFacts> read(Predicate<String> isWanted) throws IOException {
        MetadataResponse metadata = Topics.all(brokers);
        for (MetadataResponseTopic topic : metadata.topics()) {
            if (!topic.isInternal() && !topic.name().startsWith("__") && isWanted.test(topic.name())) {
                open.put(
                        topic.name(),
                        LastingException.check(
                                "describe the topic " + topic.name(), Reply.of(topic, topic.errorCode(), null)));
            }
        }
        IOException failure = new IOException("no broker tells the settings of all topics");
        for (var broker : metadata.brokers()) {
            try {
                ask(brokers.preferring(broker.nodeId()));
            } catch (IOException silent) {
                failure = silent;
            }
        }
        if (!answers.keySet().containsAll(open.keySet())) {
            throw failure;
        }
        for (String name : open.keySet()) {
            TopicFacts told = answers.get(name).getFirst();
            found.put(name, metadata.brokers().size() == 1 && told.replicas() == 1 ? told : withSafeDefaults(told));
        }
        if (!unconfirmed.isEmpty()) {
            job.say(
                    "No second broker confirms the defaults for retention and compaction, so a restore turns them off for "
                            + Names.shown(unconfirmed) + ".");
        }
        return List.copyOf(found.values());
    }

    private void ask(BrokerCalls broker) throws IOException {
        for (var some : Parts.ofAtMost(
                TOPICS_OF_REQUEST_MAX,
                open.keySet().stream().map(ConfigResource::topic).toList())) {
            for (Reply<Configs.Described> reply : Configs.describe(broker, some, null)) {
                String name = reply.value().resource().name();
                if (reply.isForbidden()) {
                    open.remove(name);
                    forbidden.accept(name);
                    job.problem("the topic " + name + " is not saved; grant DescribeConfigs on it, or use --exclude");
                } else if (reply.isOk()) {
                    take(open.get(name), reply.value());
                }
            }
        }
    }

    private void take(MetadataResponseTopic topic, Configs.Described described) {
        Map<String, String> own = described.values(described::isOwn);
        if (TopicMirror.of(own).filter(TopicMirror::isUnfinishedRestore).isPresent()) {
            open.remove(topic.name());
            job.say("The topic " + topic.name() + " is left out until its restore has ended.");
            return;
        }
        own.keySet().removeIf(key -> key.startsWith(OttlaConfigKeys.OF_MIRRORS) || key.endsWith(".throttled.replicas"));
        Map<String, String> defaults = new TreeMap<>();
        CopiedSettings.of(described)
                .copied()
                .forEach((key, value) -> (own.containsKey(key) ? own : defaults).put(key, value));
        // A partition has more replicas while it moves.
        int replicas = topic.partitions().stream()
                .mapToInt(each -> each.replicaNodes().size())
                .min()
                .orElse(1);
        var told = new TopicFacts(
                topic.name(),
                topic.topicId(),
                topic.partitions().size(),
                replicas,
                maps.share(own),
                maps.share(defaults));
        List<TopicFacts> earlier = answers.computeIfAbsent(topic.name(), first -> new ArrayList<>(2));
        if (earlier.contains(told)) {
            open.remove(topic.name());
            found.put(topic.name(), told);
        }
        earlier.add(told);
    }

    /** The keys of {@link #KEEP_ALL} whose defaults may remove records, and on which no two brokers agree. */
    private List<String> doubtfulKeys(TopicFacts told) {
        return told.defaults().entrySet().stream()
                .filter(each -> KEEP_ALL.containsKey(each.getKey())
                        && !Set.of("-1", "", "delete").contains(each.getValue()))
                .filter(each -> answers.get(told.name()).stream()
                        .skip(1)
                        .noneMatch(other -> other.defaults().entrySet().contains(each)))
                .map(Map.Entry::getKey)
                .toList();
    }

    private TopicFacts withSafeDefaults(TopicFacts told) {
        Map<String, String> defaults = new TreeMap<>(told.defaults());
        if (former.containsKey(told.name())) {
            former.get(told.name()).defaults().forEach(defaults::replace);
        } else {
            for (String key : doubtfulKeys(told)) {
                defaults.put(key, KEEP_ALL.get(key));
                unconfirmed.add(told.name());
            }
        }
        return new TopicFacts(
                told.name(), told.id(), told.partitions(), told.replicas(), told.settings(), maps.share(defaults));
    }
}
