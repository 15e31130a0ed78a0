package io.ottla.broker.cli.restore.point;

import io.ottla.broker.cli.backup.format.SavedTopic;
import io.ottla.broker.cli.backup.format.TopicFacts;
import io.ottla.broker.cli.backup.job.Job;
import io.ottla.broker.cli.backup.job.Shown;
import io.ottla.broker.cli.restore.SourceTopic;
import io.ottla.broker.cli.restore.Target;
import io.ottla.broker.mirror.transfer.Adjustment;
import io.ottla.broker.mirror.transfer.CarriedTopic;
import io.ottla.broker.mirror.transfer.CopiedSettings;
import io.ottla.broker.mirror.transfer.LiveTopic;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.text.Names;
import io.ottla.controller.configdef.TopicKeyTable.Way;
import io.ottla.controller.configdef.TopicMirror;
import io.ottla.controller.decide.Ids;
import io.ottla.controller.decide.RestoreTopic;
import io.ottla.storage.remote.Era;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.IncrementalAlterConfigsRequest.AlterableConfig;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Gives the topics of a point the keys of a mirror, which close them to producers, and recognises them by these keys. */
final class PointTopics {
    private final BrokerCalls brokers;
    private final Job job;
    private final String clusterId;
    private final long pointMs;
    private final long ageMs;
    private final RaisedLimits limits;

    /** The cluster goes on from here, so that no new producer gets the id of a saved one. */
    private final long nextProducerId;

    /** @param clusterId that of the saved cluster */
    PointTopics(BrokerCalls brokers, Job job, String clusterId, long pointMs, RaisedLimits limits) {
        this.brokers = brokers;
        this.job = job;
        this.clusterId = clusterId;
        this.pointMs = pointMs;
        this.limits = limits;
        this.ageMs = Math.max(0, job.clock().nowMs() - pointMs);
        this.nextProducerId = job.random().nextLong(TopicMirror.PRODUCER_ID_MIN, TopicMirror.FIRST_PRODUCER_ID_MAX);
    }

    /** Returns a saved topic under its name in the cluster. */
    SourceTopic named(String name, SavedTopic saved) {
        return new SourceTopic() {
            @Override
            public String name() {
                return name;
            }

            @Override
            public Blueprint blueprint() {
                return blueprintOf(name, saved);
            }

            @Override
            public Optional<Target> findCreated() throws IOException {
                return find(name, saved);
            }
        };
    }

    /** The value by which a repeated restore knows its own topic. */
    private TopicMirror.Source sourceOf(SavedTopic saved) {
        int highestEpoch =
                saved.logs().stream().mapToInt(log -> log.tail().leaderEpoch()).reduce(0, Math::max);
        // Before Kafka 2.8, only its copies tell one topic from another.
        Uuid id = saved.facts().id().isZero()
                ? new Uuid(1, saved.logs().getFirst().copy())
                : saved.facts().id();
        return new TopicMirror.Source(TopicMirror.BACKUP, Era.startAfter(highestEpoch), pointMs, id, clusterId.strip());
    }

    private SourceTopic.Blueprint blueprintOf(String name, SavedTopic saved) {
        TopicFacts facts = saved.facts();
        TopicMirror.Source source = sourceOf(saved);
        // In this state, producers retry, and keep their order.
        Map<String, String> required = source.keysFor(TopicMirror.State.PROMOTING);
        List<Adjustment> adjustments = new ArrayList<>();
        limits.of(saved, ageMs).forEach((key, raised) -> {
            required.put(key, raised);
            adjustments.add(new Adjustment.RetentionRaised(key, facts.valueOf(key, "")));
        });
        // The topic gets a new id. With its old one, a leftover folder would pass for a replica.
        var origin = new RestoreTopic.Origin(Ids.random(job.random()), source.firstEpoch(), nextProducerId);
        var settings = CopiedSettings.of(Way.BACKUP, facts.settings(), facts.defaults());
        var topic = new CarriedTopic(name, saved.logs().size(), facts.replicas(), settings, required, origin);
        return new SourceTopic.Blueprint(topic, adjustments, /* isOpen= */ false);
    }

    /** The edits that open a topic, and begin its retention. With the source, they fail on the topic of another restore. */
    List<AlterableConfig> promotionOf(SavedTopic saved) {
        Map<String, String> keys = sourceOf(saved).keysFor(TopicMirror.State.PROMOTED);
        keys.putAll(limits.of(saved, Math.max(ageMs, job.clock().nowMs() - pointMs)));
        return Configs.setting(keys);
    }

    private Optional<Target> find(String name, SavedTopic saved) throws IOException {
        var metadata = Topics.named(brokers, List.of(name));
        if (metadata.topics().getFirst().errorCode() == ErrorCode.TOPIC_AUTHORIZATION_FAILED.code()) {
            throw new LastingException("cannot create the topic " + name + ", since it exists");
        }
        return begunAmong(Map.of(name, saved), LiveTopic.read(brokers, metadata, _ -> true)).stream()
                .findFirst();
    }

    /** Returns the topics of an earlier attempt, and refuses any other that exists. */
    List<Target> begunAmong(Map<String, SavedTopic> chosen, Map<String, LiveTopic> live) throws LastingException {
        List<Target> begun = new ArrayList<>();
        List<String> taken = new ArrayList<>();
        chosen.forEach((name, saved) -> {
            LiveTopic topic = live.get(name);
            if (topic != null && topic.isFrom(sourceOf(saved))) {
                begun.add(new Target(name, topic.id(), topic.unfinished().isEmpty()));
            } else if (topic != null) {
                taken.add(name);
            }
        });
        if (!taken.isEmpty()) {
            throw taken(taken, live.get(taken.getFirst()));
        }
        return begun;
    }

    /** @param first the topic with the first of the names */
    private static LastingException taken(List<String> names, LiveTopic first) {
        String repetition = first.keys()
                .filter(TopicMirror::isRestore)
                .map(keys -> ". To repeat the restore that made " + names.getFirst() + ", use --to-datetime "
                        + Shown.time(keys.source().createdMs()))
                .orElse("");
        return new LastingException("a restore overwrites nothing, and "
                + (names.size() == 1 ? "this topic exists: " : "these topics exist: ") + Names.shown(names)
                + ". Delete such a topic, leave it out by --exclude, or choose another name, as in --topic "
                + names.getFirst() + "=" + names.getFirst() + "-restored" + repetition);
    }
}
