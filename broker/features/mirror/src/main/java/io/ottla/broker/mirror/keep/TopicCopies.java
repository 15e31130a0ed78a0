package io.ottla.broker.mirror.keep;

import io.ottla.broker.api.topic.GrowthField;
import io.ottla.broker.mirror.source.SourceCluster;
import io.ottla.broker.mirror.transfer.CarriedTopic;
import io.ottla.broker.mirror.transfer.CopiedSettings;
import io.ottla.broker.mirror.transfer.SourceReader;
import io.ottla.broker.mirror.transfer.stock.Gap;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.Topics;
import io.ottla.controller.configdef.DeletionRules;
import io.ottla.controller.configdef.TopicMirror;
import io.ottla.controller.decide.Ids;
import io.ottla.controller.decide.RestoreTopic;
import io.ottla.controller.image.ConfigResource;
import io.ottla.storage.remote.Era;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.ottla.wire.message.MetadataResponse;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the mirrors of new topics, and gives all mirrors the partitions and the settings of their sources. */
record TopicCopies(Round round, RandomGenerator random, long nowMs) {
    private static final Logger LOG = LoggerFactory.getLogger(TopicCopies.class);

    static String describeClash(String topic) {
        return "the topic " + topic + " exists here, and is no mirror of this source";
    }

    void addMissing() throws IOException {
        Predicate<String> isWanted = round.choice.wantedTopics();
        Map<String, MetadataResponse.MetadataResponseTopic> missing = new TreeMap<>();
        for (var topic : round.sourceTopics()) {
            if (!isWanted.test(topic.name()) || round.mirrors.containsKey(topic.name())) {
                continue;
            }
            if (round.topic(topic.name()) != null) {
                round.problem(describeClash(topic.name()));
            } else {
                missing.put(topic.name(), topic);
            }
        }
        round.unsettledTopics.addAll(missing.keySet());
        missing.keySet().removeAll(AclCopies.findExposed(round, missing.keySet(), round.choice.acls()));
        if (!missing.isEmpty() && copyAclsOf(missing.keySet())) {
            createAll(missing);
        }
        for (String name : round.followedTopics()) {
            grow(name, round.originOf(name).orElseThrow().partitions().size());
        }
    }

    /** A failure that may pass leaves the other topics to the next round, since each would wait for its own timeout. */
    private void createAll(Map<String, MetadataResponse.MetadataResponseTopic> missing) {
        try {
            round.reader().topics(missing.keySet(), reply -> {
                String name = reply.value().name();
                if (check("read the settings of " + name + " at the source", reply)) {
                    create(missing.get(name), SourceSettings.sorted(round, reply.value()));
                }
            });
        } catch (IOException passing) {
            round.problem(passing.getMessage());
        }
    }

    /** Returns false if the topics must wait. Without its ACLs, a mirror could be open to users that the source refuses. */
    private boolean copyAclsOf(Collection<String> names) {
        return !round.choice.acls() || AclCopies.tryCopy(round, names);
    }

    void copySettings() throws IOException {
        for (var settings :
                new SourceSettings(round).read(round.followedTopics()).entrySet()) {
            String name = settings.getKey();
            copy(name, CopiedSettings.edits(round.view.image().configs().ofTopic(name), settings.getValue()));
        }
    }

    /** A protected mirror refuses a lower limit. It still needs the other settings, such as a longer retention. */
    void copy(String name, List<AlterableConfig> edits) throws IOException {
        Reply<Void> whole = change(name, edits);
        noteFailure(name, whole);
        if (whole.error() != ErrorCode.POLICY_VIOLATION) {
            return;
        }
        var parts = DeletionRules.partsForMirror(
                edits.stream().map(AlterableConfig::name).toList());
        // Only the protection ensures that a limit does no harm without the others, as after the refusal of a plug-in.
        int count = round.view.settingsOf(name).isProtected() ? parts.size() : 1;
        for (List<String> keys : parts.subList(0, count)) {
            if (keys.size() < edits.size()) {
                Reply<Void> reply = change(
                        name,
                        edits.stream()
                                .filter(edit -> keys.contains(edit.name()))
                                .toList());
                if (reply.error() != whole.error()) {
                    noteFailure(name, reply);
                }
            }
        }
    }

    private Reply<Void> change(String name, List<AlterableConfig> edits) throws IOException {
        return edits.isEmpty()
                ? Reply.of(ErrorCode.NONE.code(), null)
                : Configs.change(round.own, ConfigResource.topic(name), edits, false);
    }

    private void noteFailure(String name, Reply<Void> changed) {
        if (!changed.isOk()) {
            round.failed(
                    changed,
                    Gap.Kind.TOPIC_SETTINGS.gap(
                            name,
                            List.of(name),
                            "cannot change the settings of " + name + ": " + changed.reason(),
                            "Change the setting that is refused at the source, or the one that it conflicts with here."));
        }
    }

    /** The mirror gets a new id. With the source's, a leftover folder of an earlier mirror would pass for a replica. */
    private void create(MetadataResponse.MetadataResponseTopic topic, CopiedSettings copied) throws IOException {
        if (topic.partitions().isEmpty()) {
            return;
        }
        int highestEpoch =
                topic.partitions().stream().mapToInt(each -> each.leaderEpoch()).reduce(0, Math::max);
        var source = new TopicMirror.Source(
                round.sourceName, Era.startAfter(highestEpoch), nowMs, topic.topicId(), round.metadata.clusterId());
        Map<String, String> settings = copied.copied();
        settings.putAll(source.keysFor(TopicMirror.State.COPYING));
        long nextProducerId = round.view.image().nextProducerId() >= TopicMirror.PRODUCER_ID_MIN
                ? TopicMirror.PRODUCER_ID_MIN
                : random.nextLong(TopicMirror.PRODUCER_ID_MIN, TopicMirror.FIRST_PRODUCER_ID_MAX);
        int partitions = topic.partitions().size();
        int replicas = Math.max(SourceReader.replicasOf(topic), (Integer)
                round.view.brokerConfigs().get("default.replication.factor"));
        var origin = new RestoreTopic.Origin(Ids.random(random), source.firstEpoch(), nextProducerId);
        try {
            // This broker may not have heard of its own earlier creation yet.
            var plan =
                    round.writer().plan(new CarriedTopic(topic.name(), partitions, replicas, copied, settings, origin));
            if (plan.isPresent() && round.writer().create(plan.get()).isPresent()) {
                LOG.info(
                        "Created {} as a mirror of {}, with {} partitions", topic.name(), round.sourceName, partitions);
            }
        } catch (LastingException refused) {
            round.problem(refused.getMessage());
        }
    }

    private void grow(String name, int count) throws IOException {
        if (count > round.topic(name).partitions().size()) {
            round.unsettledTopics.add(name);
            var replies = Topics.grow(
                    round.own,
                    Map.of(name, count),
                    request -> GrowthField.addTo(request).timeoutMs(SourceCluster.TIMEOUT_MS));
            if (replies.get(name).error() != ErrorCode.INVALID_PARTITIONS) {
                check("add partitions to " + name, replies.get(name));
            }
        }
    }

    private boolean check(String action, Reply<?> reply) {
        if (!reply.isOk()) {
            round.problem("cannot " + action + ": " + reply.reason());
        }
        return reply.isOk();
    }
}
