package io.ottla.broker.backup.restore;

import io.ottla.broker.backup.format.SavedTopic;
import io.ottla.broker.backup.format.TopicFacts;
import io.ottla.broker.backup.job.Job;
import io.ottla.broker.backup.job.Shown;
import io.ottla.broker.observe.status.Names;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.transfer.Adjustment;
import io.ottla.broker.transfer.CarriedTopic;
import io.ottla.broker.transfer.CopiedSettings;
import io.ottla.broker.transfer.LiveTopic;
import io.ottla.broker.transfer.TargetWriter;
import io.ottla.controller.configdef.TopicKeyTable.Way;
import io.ottla.controller.configdef.TopicMirror;
import io.ottla.controller.decide.Ids;
import io.ottla.controller.decide.RestoreTopic;
import io.ottla.storage.remote.Era;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.IncrementalAlterConfigsRequest.AlterableConfig;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Creates topics with their saved settings, and tells where it departs from them. */
final class Creation {
    /** A managed service such as Azure Event Hubs names no replicas. Its topics get this many, if there is room. */
    private static final int REPLICAS_IF_UNKNOWN = 3;

    private final BrokerCalls brokers;
    private final Job job;
    private final String clusterId;
    private final long pointMs;
    private final long ageMs;
    private final RaisedLimits limits;

    /** The cluster goes on from here, so that no new producer gets the id of a saved one. */
    private final long nextProducerId;

    private final TargetWriter writer;

    /** The topics that each departure concerns. */
    private final Map<Adjustment, Set<String>> departures = new LinkedHashMap<>();

    /** @param clusterId that of the saved cluster */
    Creation(BrokerCalls brokers, Job job, String clusterId, long pointMs, RaisedLimits limits) {
        this.brokers = brokers;
        this.job = job;
        this.writer = job.writerTo(brokers);
        this.clusterId = clusterId;
        this.pointMs = pointMs;
        this.limits = limits;
        this.ageMs = Math.max(0, job.clock().nowMs() - pointMs);
        this.nextProducerId = job.random().nextLong(TopicMirror.PRODUCER_ID_MIN, TopicMirror.FIRST_PRODUCER_ID_MAX);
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

    /** Finds the form in which the cluster takes a topic. Changes nothing. */
    TargetWriter.Plan plan(String name, SavedTopic saved) throws IOException {
        TopicFacts facts = saved.facts();
        TopicMirror.Source source = sourceOf(saved);
        // In this state, producers retry, and keep their order.
        Map<String, String> required = source.keysFor(TopicMirror.State.PROMOTING);
        limits.of(saved, ageMs).forEach((key, raised) -> {
            required.put(key, raised);
            depart(name, new Adjustment.RetentionRaised(key, facts.valueOf(key, "")));
        });
        // The topic gets a new id. With its old one, a leftover folder would pass for a replica.
        var origin = new RestoreTopic.Origin(Ids.random(job.random()), source.firstEpoch(), nextProducerId);
        var settings = CopiedSettings.of(Way.BACKUP, facts.settings(), facts.defaults());
        int replicas = facts.replicas() > 0 ? facts.replicas() : REPLICAS_IF_UNKNOWN;
        var topic = new CarriedTopic(name, saved.logs().size(), replicas, settings, required, origin);
        TargetWriter.Plan agreed = writer.plan(topic)
                .orElseThrow(() -> new LastingException("cannot create the topic " + name + ", since it exists"));
        agreed.adjustments().forEach(each -> depart(name, each));
        return agreed;
    }

    /** The edits that open a topic, and begin its retention. With the source, they fail on the topic of another restore. */
    List<AlterableConfig> promotionOf(SavedTopic saved) {
        Map<String, String> keys = sourceOf(saved).keysFor(TopicMirror.State.PROMOTED);
        keys.putAll(limits.of(saved, Math.max(ageMs, job.clock().nowMs() - pointMs)));
        return Configs.setting(keys);
    }

    private void depart(String name, Adjustment how) {
        departures.computeIfAbsent(how, first -> new TreeSet<>()).add(name);
    }

    void tellDepartures() {
        departures.forEach((how, names) -> job.say(how.text() + " for: " + Names.shown(names) + "."));
    }

    Target create(TargetWriter.Plan plan, SavedTopic saved) throws IOException {
        String name = plan.topic().name();
        Optional<Uuid> id = writer.create(plan);
        if (id.isPresent()) {
            return new Target(name, id.get(), saved, false);
        }
        // The answer to an earlier attempt may have been lost.
        Map<String, LiveTopic> live = LiveTopic.read(brokers, Topics.named(brokers, List.of(name)), any -> true);
        if (live.isEmpty()) {
            throw new IOException("the topic " + name + " exists, but a broker does not know it");
        }
        return begunAmong(Map.of(name, saved), live).getFirst();
    }

    /** Returns the topics of an earlier attempt, and refuses any other that exists. */
    List<Target> begunAmong(Map<String, SavedTopic> chosen, Map<String, LiveTopic> live) throws LastingException {
        List<Target> begun = new ArrayList<>();
        List<String> taken = new ArrayList<>();
        chosen.forEach((name, saved) -> {
            LiveTopic topic = live.get(name);
            if (topic != null && topic.isFrom(sourceOf(saved))) {
                begun.add(new Target(name, topic.id(), saved, topic.unfinished().isEmpty()));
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
