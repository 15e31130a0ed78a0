package io.ottla.broker.cli.backup.save;

import io.ottla.broker.cli.backup.format.Point;
import io.ottla.broker.cli.backup.format.SharedMaps;
import io.ottla.broker.cli.backup.format.TopicFacts;
import io.ottla.broker.cli.backup.job.Job;
import io.ottla.broker.mirror.transfer.SourceReader;
import io.ottla.broker.mirror.transfer.SourceTopic;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.text.Names;
import io.ottla.controller.configdef.TopicKeyTable;
import io.ottla.controller.configdef.TopicKeyTable.Way;
import io.ottla.controller.configdef.TopicMirror;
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

/** Reads the topics that a run saves, with their settings. For one attempt. */
final class TopicSurvey {
    private final BrokerCalls brokers;
    private final Job job;
    private final Consumer<String> forbidden;
    private final SharedMaps maps = new SharedMaps();
    private final Map<String, Map<String, String>> formerDefaults = new HashMap<>();

    private final Map<String, MetadataResponseTopic> wanted = new TreeMap<>();
    private final List<TopicFacts> found = new ArrayList<>();

    private final Set<String> unconfirmed = new TreeSet<>();

    /** The source of each topic that is a mirror, and not promoted yet. */
    private final Map<String, String> mirrorSources = new TreeMap<>();

    /** @param forbidden learns each topic whose settings the user may not read */
    TopicSurvey(BrokerCalls brokers, Job job, Point base, Consumer<String> forbidden) {
        this.forbidden = forbidden;
        this.brokers = brokers;
        this.job = job;
        base.topics()
                .forEach(topic -> formerDefaults.put(topic.name(), topic.facts().defaults()));
    }

    record Result(List<TopicFacts> topics, Map<String, String> mirrorSources) {}

    /** Leaves out the brokers' own topics, and those that a restore has yet to finish. */
    Result read(Predicate<String> isWanted) throws IOException {
        MetadataResponse metadata = Topics.all(brokers);
        for (MetadataResponseTopic topic : metadata.topics()) {
            if (!topic.isInternal() && !topic.name().startsWith("__") && isWanted.test(topic.name())) {
                wanted.put(
                        topic.name(),
                        LastingException.check(
                                "describe the topic " + topic.name(), Reply.of(topic, topic.errorCode(), null)));
            }
        }
        new SourceReader(brokers, metadata).topics(wanted.keySet(), this::take);
        if (!unconfirmed.isEmpty()) {
            job.say("No second broker confirms some defaults of " + Names.shown(unconfirmed)
                    + ". If these are for retention or compaction, a restore turns that off.");
        }
        return new Result(found, mirrorSources);
    }

    private void take(Reply<SourceTopic> reply) throws IOException {
        String name = reply.value().name();
        if (reply.isForbidden()) {
            forbidden.accept(name);
            job.problem("the topic " + name + " is not saved; grant DescribeConfigs on it, or use --exclude");
            return;
        }
        SourceTopic told = reply.orThrow(failed -> "no broker tells the settings of " + name + ": " + failed.reason());
        if (TopicMirror.of(told.own()).filter(TopicMirror::isUnfinishedRestore).isPresent()) {
            job.say("The topic " + name + " is left out until its restore has ended.");
            return;
        }
        TopicMirror.of(told.own())
                .filter(mirror -> !mirror.isPromoted())
                .ifPresent(mirror -> mirrorSources.put(name, mirror.source().name()));
        Map<String, String> former = formerDefaults.getOrDefault(name, Map.of());
        Map<String, String> defaults = told.sorted(Way.BACKUP, former).defaults();
        if (!told.isUntold()
                && told.unconfirmed().stream().anyMatch(key -> defaults.containsKey(key) && !former.containsKey(key))) {
            unconfirmed.add(name);
        }
        MetadataResponseTopic topic = wanted.get(name);
        found.add(new TopicFacts(
                name,
                topic.topicId(),
                topic.partitions().size(),
                SourceReader.replicasOf(topic),
                maps.share(TopicKeyTable.setByUsers(told.own())),
                maps.share(defaults)));
    }
}
