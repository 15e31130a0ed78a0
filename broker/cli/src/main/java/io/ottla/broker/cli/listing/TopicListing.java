package io.ottla.broker.cli.listing;

import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.status.use.Use;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.team.Teams;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.MetadataResponse.MetadataResponsePartition;
import io.ottla.wire.message.MetadataResponse.MetadataResponseTopic;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** The results of {@code ottla topics} in JSON. */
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

    public static JsonObject list(List<MetadataResponseTopic> topics, TopicUsage usage, Teams teams) {
        return new JsonObject().put("topics", topics, topic -> {
            Use use = usage.useOf(topic);
            return head(topic)
                    .put("owner", teams.ownerOf(topic.name()).orElse(null))
                    .putKnown("sizeBytes", usage.sizeOf(topic))
                    .putKnown("lastWrite", use.writeMs())
                    .putKnown("lastRead", use.readMs())
                    .putKnown("useKnownSince", use.knownSinceMs());
        });
    }

    /** Returns these topics. Fails if a topic is missing or hidden. */
    public static List<MetadataResponseTopic> named(BrokerCalls brokers, List<String> names) throws IOException {
        Map<String, Integer> places = new HashMap<>();
        names.forEach(name -> places.putIfAbsent(name, places.size()));
        List<MetadataResponseTopic> topics = Topics.named(brokers, names).topics().stream()
                .sorted(Comparator.comparingInt(topic -> places.getOrDefault(topic.name(), -1)))
                .toList();
        for (MetadataResponseTopic topic : topics) {
            Reply.of(topic.errorCode(), null)
                    .orThrow(reply -> reply.error() == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION
                            ? "there is no topic " + topic.name() + "; 'ottla topics list' shows the topics"
                            : "cannot describe the topic " + topic.name() + ": " + reply.reason());
        }
        return topics;
    }

    public JsonObject describe(List<MetadataResponseTopic> topics) throws IOException {
        return describe(topics, ownSettings(topics), Optional.empty());
    }

    /** @param settings from {@link #ownSettings} */
    public static JsonObject describe(
            List<MetadataResponseTopic> topics,
            Map<String, Map<String, String>> settings,
            Optional<TopicOffsets> offsets) {
        return new JsonObject().put("topics", topics, topic -> {
            JsonObject json = head(topic).put("partitions", partitionsOf(topic), partition -> {
                JsonObject fields = partition(partition);
                var name = new TopicPartition(topic.name(), partition.partitionIndex());
                offsets.ifPresent(
                        known -> fields.putKnown("startOffset", known.starts().getOrDefault(name, -1L))
                                .putKnown("endOffset", known.ends().getOrDefault(name, -1L)));
                return fields;
            });
            if (!settings.containsKey(topic.name())) {
                return json.putNull("settings");
            }
            JsonObject own = new JsonObject();
            settings.get(topic.name()).forEach(own::put);
            return json.put("settings", own);
        });
    }

    static List<MetadataResponsePartition> partitionsOf(MetadataResponseTopic topic) {
        return topic.partitions().stream()
                .sorted(Comparator.comparingInt(MetadataResponsePartition::partitionIndex))
                .toList();
    }

    /** Leaves out the topics whose settings the user may not see, and those that were deleted meanwhile. */
    public Map<String, Map<String, String>> ownSettings(List<MetadataResponseTopic> topics) throws IOException {
        var resources =
                topics.stream().map(topic -> ConfigResource.topic(topic.name())).toList();
        Map<String, Map<String, String>> settings = new HashMap<>();
        for (Reply<Configs.Described> reply : Configs.describe(brokers, resources, null)) {
            if (reply.isOk()) {
                settings.put(reply.value().resource().name(), reply.value().values(reply.value()::isOwn));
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
