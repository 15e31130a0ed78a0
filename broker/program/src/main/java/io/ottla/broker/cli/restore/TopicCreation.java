package io.ottla.broker.cli.restore;

import io.ottla.broker.api.topic.RestoreField;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.peer.client.Topics;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.storage.remote.SavedTopic;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.CreateTopicsRequest;
import io.ottla.wire.message.CreateTopicsRequest.CreatableTopic;
import io.ottla.wire.message.MetadataResponse.MetadataResponseTopic;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/** Creates topics with their old ids and settings, and tells where it departs from them. */
record TopicCreation(Target target, Target.Facts cluster, RandomGenerator random, Report report) {

    private static final Map<String, String> KEEP_ALL =
            Map.of("retention.ms", "-1", "retention.bytes", "-1", "cleanup.policy", "delete");

    /** The replicas of a topic whose settings are lost. */
    private static final int USUAL_REPLICAS = 3;

    void create(StoredTopic topic) throws IOException, InterruptedException {
        if (target.patiently(() -> exists(topic))) {
            report.say("  It exists already, from an earlier restore, and is not overwritten.");
            return;
        }
        if (topic.partitionCount() == 0) {
            throw new LastingException("the bucket has neither its settings nor a complete segment");
        }
        int wanted = topic.saved().map(SavedTopic::replicationFactor).orElse(USUAL_REPLICAS);
        int replicas = createWithUpTo(Math.min(wanted, cluster.brokers()), topic);
        if (topic.saved().isPresent() && replicas < wanted) {
            report.say("  It had " + wanted + " replicas, but the cluster has only "
                    + Report.count(replicas, "broker") + " for them. 'ottla balance --replicas " + wanted
                    + "' adds them later.");
        }
        report.say("  Created with " + Report.count(topic.partitionCount(), "partition") + " and "
                + Report.count(replicas, "replica") + "."
                + (topic.isTiered()
                        ? ""
                        : " It is EMPTY: it was not tiered, so the bucket has neither its records nor its offsets."));
    }

    /** Returns the number of replicas. Only the controller knows which brokers are cordoned, also of those that are down. */
    private int createWithUpTo(int replicas, StoredTopic topic) throws IOException, InterruptedException {
        var creatable =
                new Topics.NewTopic(topic.name(), topic.partitionCount(), replicas, configsOf(topic)).toMessage();
        var request = new RestoreField(topic.origin(random), topic.partitionCount())
                .requestFor(creatable)
                .timeoutMs(Target.TIMEOUT_MS);
        while (!target.patiently(() -> send(request, topic))) {
            CreatableTopic asked = request.topics().getFirst();
            asked.replicationFactor((short) (asked.replicationFactor() - 1));
        }
        return request.topics().getFirst().replicationFactor();
    }

    private boolean exists(StoredTopic topic) throws IOException {
        Optional<MetadataResponseTopic> live = target.topic(topic.name());
        if (live.isPresent() && !live.get().topicId().equals(topic.id())) {
            throw new LastingException(TopicChoice.TAKEN);
        }
        return live.isPresent();
    }

    /** Returns false if the topic may fit with fewer replicas. */
    private boolean send(CreateTopicsRequest request, StoredTopic topic) throws IOException {
        var result = Topics.create(target.calls(), request);
        if (result.error() == ErrorCode.INVALID_PARTITIONS) {
            throw new LastingException(
                    "the active controller cannot restore topics; run this version of Ottla on all nodes");
        }
        if (result.error() == ErrorCode.INVALID_REPLICATION_FACTOR
                && request.topics().getFirst().replicationFactor() > 1) {
            return false;
        }
        // The answer to an earlier attempt may have been lost.
        if (result.error() != ErrorCode.TOPIC_ALREADY_EXISTS) {
            target.check("create it", result);
        } else if (!exists(topic)) {
            throw new IOException(result.reason());
        }
        return true;
    }

    private Map<String, String> configsOf(StoredTopic topic) {
        Map<String, String> configs =
                new TreeMap<>(topic.saved().map(SavedTopic::configs).orElse(KEEP_ALL));
        if (topic.saved().isEmpty()) {
            report.say(
                    "  The bucket lacks its settings. It keeps all records until you set retention.ms and local.retention.ms."
                            + " It had more partitions if the last ones never uploaded.");
        }
        topic.saved().map(SavedTopic::defaults).orElse(Map.of()).forEach((key, value) -> {
            if (!configs.containsKey(key) && cluster.defaults().stream().anyMatch(now -> !value.equals(now.get(key)))) {
                configs.put(key, value);
                report.say("  It gets " + key + "=" + value + ", which was the default of its former cluster.");
            }
        });
        // These name brokers of the former cluster.
        configs.keySet().removeIf(key -> key.endsWith(".replication.throttled.replicas"));
        // A mirror comes back as if it had been promoted.
        configs.keySet().removeIf(key -> key.startsWith(OttlaConfigKeys.OF_MIRRORS));
        if (topic.isTiered()) {
            configs.put(StoredTopic.TIERED, "true");
        }
        return configs;
    }
}
