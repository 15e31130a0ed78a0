package io.ottla.broker.backup.restore;

import io.ottla.broker.api.topic.RestoreField;
import io.ottla.broker.backup.format.SavedTopic;
import io.ottla.broker.backup.format.SharedMaps;
import io.ottla.broker.backup.format.TopicFacts;
import io.ottla.broker.backup.job.Job;
import io.ottla.broker.backup.job.Shown;
import io.ottla.broker.mirror.keep.CopiedSettings;
import io.ottla.broker.observe.status.Names;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.Topics;
import io.ottla.controller.configdef.ConfigDefinitions;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.controller.configdef.TopicMirror;
import io.ottla.controller.decide.Ids;
import io.ottla.controller.decide.RestoreTopic;
import io.ottla.storage.remote.Era;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.CreateTopicsResponse.CreatableTopicResult;
import io.ottla.wire.message.IncrementalAlterConfigsRequest.AlterableConfig;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Creates topics with their saved settings, and tells where it departs from them. */
final class Creation {
    private static final String RETENTION = "retention.ms";
    private static final String MIN_IN_SYNC = "min.insync.replicas";
    private static final Predicate<String> OF_TIERING =
            Pattern.compile("(remote|local)\\..*").asMatchPredicate();

    /** Random gaps between later blocks of producer ids need room up to 2^52. */
    private static final long FIRST_PRODUCER_ID_MAX = 1L << 51;

    private final BrokerCalls brokers;
    private final Job job;
    private final String clusterId;
    private final long pointMs;
    private final long ageMs;

    /** The cluster goes on from here, so that no new producer gets the id of a saved one. */
    private final long nextProducerId;

    private final SharedMaps maps = new SharedMaps();

    /** The topics that each departure concerns. */
    private final Map<String, Set<String>> departures = new LinkedHashMap<>();

    /** A topic that the controller has agreed to create. */
    record Plan(String name, SavedTopic saved, int replicas, Map<String, String> settings) {}

    /** @param clusterId that of the saved cluster */
    Creation(BrokerCalls brokers, Job job, String clusterId, long pointMs) {
        this.brokers = brokers;
        this.job = job;
        this.clusterId = clusterId;
        this.pointMs = pointMs;
        this.ageMs = Math.max(0, job.clock().nowMs() - pointMs);
        this.nextProducerId = job.random().nextLong(TopicMirror.PRODUCER_ID_MIN, FIRST_PRODUCER_ID_MAX);
    }

    /** The value by which a repeated restore knows its own topic. */
    TopicMirror.Source sourceOf(SavedTopic saved) {
        int highestEpoch =
                saved.logs().stream().mapToInt(log -> log.tail().leaderEpoch()).reduce(0, Math::max);
        // Before Kafka 2.8, only its copies tell one topic from another.
        Uuid id = saved.facts().id().isZero()
                ? new Uuid(1, saved.logs().getFirst().copy())
                : saved.facts().id();
        return new TopicMirror.Source(TopicMirror.BACKUP, Era.startAfter(highestEpoch), pointMs, id, clusterId.strip());
    }

    /** Finds the form in which the cluster takes a topic. Changes nothing. */
    Plan plan(String name, SavedTopic saved) throws IOException {
        Map<String, String> settings = ownSettings(name, saved.facts());
        int replicas = saved.facts().replicas();
        while (true) {
            Reply<CreatableTopicResult> reply = send(new Plan(name, saved, replicas, settings), true);
            if (reply.error() == ErrorCode.INVALID_REPLICATION_FACTOR && replicas > 1) {
                replicas--;
            } else if (reply.error() == ErrorCode.INVALID_CONFIG
                    && settings.keySet().removeIf(OF_TIERING)) {
                depart(
                        name,
                        "All records go to the brokers' disks, since the cluster refuses the keys of tiered storage");
            } else {
                addDefaults(saved.facts(), check(name, reply), settings);
                fitReplicas(name, saved.facts(), replicas, settings);
                return new Plan(name, saved, replicas, maps.share(settings));
            }
        }
    }

    private Map<String, String> ownSettings(String name, TopicFacts facts) {
        Map<String, String> settings = new TreeMap<>();
        facts.settings().forEach((key, value) -> {
            if (ConfigDefinitions.topic().find(key).isPresent() && CopiedSettings.isValid(key, value)) {
                settings.put(key, value);
            } else {
                depart(name, "Ottla cannot take " + key + "=" + value + ", which is left out");
            }
        });
        raisedRetention(facts, ageMs).ifPresent(raised -> {
            settings.put(RETENTION, raised);
            depart(
                    name,
                    "Retention is extended by the age of the point, so that old records do not expire at once. "
                            + "The original " + RETENTION + " was " + facts.valueOf(RETENTION, "") + " for");
        });
        return settings;
    }

    private static Optional<String> raisedRetention(TopicFacts facts, long byMs) {
        long retentionMs = Long.parseLong(facts.valueOf(RETENTION, "-1"));
        return facts.hasCleanupPolicy("delete") && retentionMs >= 0 && retentionMs < Long.MAX_VALUE - byMs
                ? Optional.of(Long.toString(retentionMs + byMs))
                : Optional.empty();
    }

    /** The edits that open a topic, and begin its retention. With the source, they fail on the topic of another restore. */
    List<AlterableConfig> promotionOf(SavedTopic saved) {
        List<AlterableConfig> edits = new ArrayList<>();
        edits.add(Configs.Edit.SET.of(
                OttlaConfigKeys.MIRROR_SOURCE, sourceOf(saved).text()));
        edits.add(Configs.Edit.SET.of(OttlaConfigKeys.MIRROR_STATE, TopicMirror.State.PROMOTED.id()));
        raisedRetention(saved.facts(), Math.max(ageMs, job.clock().nowMs() - pointMs))
                .ifPresent(raised -> edits.add(Configs.Edit.SET.of(RETENTION, raised)));
        return edits;
    }

    /** Sets the former defaults that differ here. */
    private static void addDefaults(TopicFacts facts, CreatableTopicResult checked, Map<String, String> settings) {
        Map<String, String> differing = new TreeMap<>(facts.defaults());
        if (checked.configs() != null) {
            checked.configs().forEach(here -> differing.remove(here.name(), here.value()));
        }
        differing.forEach(settings::putIfAbsent);
    }

    private void fitReplicas(String name, TopicFacts facts, int replicas, Map<String, String> settings) {
        if (replicas < facts.replicas()) {
            depart(
                    name,
                    "There is room for " + replicas + " of " + facts.replicas()
                            + " replicas. 'ottla balance --replicas " + facts.replicas() + "' adds the others later");
            if (Integer.parseInt(settings.getOrDefault(MIN_IN_SYNC, "1")) > replicas) {
                settings.put(MIN_IN_SYNC, Integer.toString(replicas));
                depart(name, MIN_IN_SYNC + " falls to " + replicas);
            }
        }
    }

    private void depart(String name, String how) {
        departures.computeIfAbsent(how, first -> new TreeSet<>()).add(name);
    }

    void tellDepartures() {
        departures.forEach((how, names) -> job.say(how + ": " + Names.shown(names) + "."));
    }

    Target create(Plan plan) throws IOException {
        Reply<CreatableTopicResult> reply = send(plan, false);
        if (reply.error() != ErrorCode.TOPIC_ALREADY_EXISTS) {
            return new Target(plan.name(), check(plan.name(), reply).topicId(), plan.saved(), false);
        }
        // The answer to an earlier attempt may have been lost.
        LiveTopic live = LiveTopic.read(brokers, Topics.named(brokers, List.of(plan.name())), any -> true)
                .get(plan.name());
        if (live == null) {
            throw new IOException(reply.reason());
        }
        if (!live.isFrom(sourceOf(plan.saved()))) {
            throw taken(List.of(plan.name()), live);
        }
        return new Target(
                plan.name(), live.id(), plan.saved(), live.unfinished().isEmpty());
    }

    /** @param first the topic with the first of the names */
    static LastingException taken(List<String> names, LiveTopic first) {
        String repetition = first.keys()
                .map(keys -> ". To repeat the restore that made " + names.getFirst() + ", use --to-datetime "
                        + Shown.time(keys.source().createdMs()))
                .orElse("");
        return new LastingException("a restore overwrites nothing, and "
                + (names.size() == 1 ? "this topic exists: " : "these topics exist: ") + Names.shown(names)
                + ". Delete such a topic, leave it out by --exclude, or choose another name, as in --topic "
                + names.getFirst() + "=" + names.getFirst() + "-restored" + repetition);
    }

    /** The topic gets a new id. With its old one, a leftover folder would pass for a replica. */
    private Reply<CreatableTopicResult> send(Plan plan, boolean validateOnly) throws IOException {
        TopicMirror.Source source = sourceOf(plan.saved());
        Map<String, String> settings = new TreeMap<>(plan.settings());
        settings.put(OttlaConfigKeys.MIRROR_SOURCE, source.text());
        // In this state, producers retry, and keep their order.
        settings.put(OttlaConfigKeys.MIRROR_STATE, TopicMirror.State.PROMOTING.id());
        int partitions = plan.saved().logs().size();
        var origin = new RestoreTopic.Origin(Ids.random(job.random()), source.firstEpoch(), nextProducerId);
        var topic = new Topics.NewTopic(plan.name(), partitions, plan.replicas(), settings);
        return Topics.create(
                brokers,
                new RestoreField(origin, partitions)
                        .requestFor(topic.toMessage())
                        .validateOnly(validateOnly)
                        .timeoutMs(job.limits().requestTimeoutMs()));
    }

    private static CreatableTopicResult check(String name, Reply<CreatableTopicResult> reply) throws IOException {
        if (reply.error() == ErrorCode.INVALID_PARTITIONS) {
            throw new LastingException(
                    "the active controller cannot restore topics; run this version of Ottla on all nodes");
        }
        return LastingException.check("create the topic " + name, reply);
    }
}
