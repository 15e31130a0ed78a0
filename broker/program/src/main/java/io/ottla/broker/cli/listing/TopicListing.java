package io.ottla.broker.cli.listing;

import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.Topics;
import io.ottla.controller.image.ConfigResource;
import io.ottla.storage.json.JsonObject;
import io.ottla.wire.message.MetadataResponse.MetadataResponsePartition;
import io.ottla.wire.message.MetadataResponse.MetadataResponseTopic;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** The results of {@code ottla topics --json}. */
public record TopicListing(BrokerCalls brokers) {
    /** Returns the wanted topics that the user may see, by name. */
    public List<MetadataResponseTopic> find(Predicate<MetadataResponseTopic> isWanted) throws IOException {
        return Topics.all(brokers).topics().stream()
                .filter(isWanted)
                .sorted(Comparator.comparing(MetadataResponseTopic::name))
                .toList();
    }

    public JsonObject list(List<MetadataResponseTopic> topics) {
        return new JsonObject().put("topics", topics, TopicListing::head);
    }

    public JsonObject describe(List<MetadataResponseTopic> topics) throws IOException {
        Map<String, JsonObject> settings = ownSettings(topics);
        return new JsonObject().put("topics", topics, topic -> {
            var partitions = topic.partitions().stream()
                    .sorted(Comparator.comparingInt(MetadataResponsePartition::partitionIndex))
                    .toList();
            JsonObject json = head(topic).put("partitions", partitions, TopicListing::partition);
            return settings.containsKey(topic.name())
                    ? json.put("settings", settings.get(topic.name()))
                    : json.putNull("settings");
        });
    }

    /** Leaves out the topics whose settings the user may not see, and those that were deleted meanwhile. */
    private Map<String, JsonObject> ownSettings(List<MetadataResponseTopic> topics) throws IOException {
        var resources =
                topics.stream().map(topic -> ConfigResource.topic(topic.name())).toList();
        Map<String, JsonObject> settings = new HashMap<>();
        for (Reply<Configs.Described> reply : Configs.describe(brokers, resources, null)) {
            if (reply.isOk()) {
                JsonObject own = new JsonObject();
                reply.value().values(reply.value()::isOwn).forEach(own::put);
                settings.put(reply.value().resource().name(), own);
            }
        }
        return settings;
    }

    private static JsonObject head(MetadataResponseTopic topic) {
        return new JsonObject()
                .put("name", topic.name())
                .put("id", topic.topicId().toString())
                .put("internal", topic.isInternal())
                .put("partitionCount", topic.partitions().size());
    }

    private static JsonObject partition(MetadataResponsePartition partition) {
        return new JsonObject()
                .put("partition", partition.partitionIndex())
                .putKnown("leader", partition.leaderId())
                .putNumbers("replicas", partition.replicaNodes())
                .putNumbers("inSync", partition.isrNodes());
    }
}
