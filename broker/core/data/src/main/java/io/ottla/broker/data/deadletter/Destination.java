package io.ottla.broker.data.deadletter;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.data.partition.TopicSettings;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.configdef.ConfigValues;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.image.ConfigsImage;
import io.ottla.controller.image.LetterTopics;
import io.ottla.controller.image.TopicImage;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.batch.BatchRules;
import io.ottla.wire.io.Uuid;
import java.util.Map;
import java.util.TreeMap;

/** The place for the letters of a group and partition, by the present settings of the group, the topic and the broker. */
sealed interface Destination {
    String TOPIC_NAME = "errors.deadletterqueue.topic.name";
    String COPY_ENABLE = "errors.deadletterqueue.copy.record.enable";
    String TOPIC_ENABLE = "errors.deadletterqueue.group.enable";
    String NAME_PREFIX = "errors.deadletterqueue.topic.name.prefix";
    String CREATION_ENABLE = "errors.deadletterqueue.auto.create.topics.enable";

    /** The room in a Produce request for all but its batch. */
    int REQUEST_BYTES = 64 << 10;

    /** The parts of its record that a letter has. */
    enum Copy {
        NOTHING,
        KEY_AND_VALUE,
        WITH_HEADERS
    }

    record Found(TopicPartition partition, Uuid topicId, int leaderId, BatchRules rules, Copy copy)
            implements Destination {}

    /** The broker has to create the topic first. */
    record Missing(String topic, Map<String, String> configs) implements Destination {}

    /** The broker has to add settings first, as to a topic that a waiting consumer has created. */
    record Unprepared(String topic, Map<String, String> configs) implements Destination {}

    /** The group no longer wants letters. */
    record Nowhere() implements Destination {}

    /** @param reason names the setting to change */
    record Forbidden(String reason) implements Destination {}

    static Destination of(String groupId, TopicPartition source, ClusterView view) {
        BrokerConfigs broker = view.brokerConfigs();
        ConfigsImage configs = view.image().configs();
        ConfigValues group = broker.groupValues(configs.of(new ConfigResource(ConfigResource.Type.GROUP, groupId)));
        String name = group.text(TOPIC_NAME);
        boolean keepsAll = group.booleanValue(OttlaConfigKeys.DEAD_LETTERS);
        Copy wanted = keepsAll ? Copy.WITH_HEADERS : Copy.KEY_AND_VALUE;
        Copy copy = group.booleanValue(COPY_ENABLE) ? wanted : Copy.NOTHING;
        if (name.isEmpty()) {
            return keepsAll ? ofSource(source, copy, view) : new Nowhere();
        }
        String prefix = (String) broker.get(NAME_PREFIX);
        if (!name.startsWith(prefix)) {
            return new Forbidden("the name %s does not start with %s. Change the group's %s, or the brokers' %s"
                    .formatted(name, prefix, TOPIC_NAME, NAME_PREFIX));
        }
        TopicImage topic = view.image().topics().topic(name);
        if (topic == null) {
            Map<String, String> settings = new TreeMap<>(keepsAll ? keeping(broker) : Map.of());
            settings.put(TOPIC_ENABLE, "true");
            settings.put("message.timestamp.type", "CreateTime");
            return (Boolean) broker.get(CREATION_ENABLE)
                    ? new Missing(name, settings)
                    : new Forbidden(
                            "the topic %s does not exist. Create it with %s=true".formatted(name, TOPIC_ENABLE));
        }
        if (!broker.topicValues(configs.ofTopic(name)).booleanValue(TOPIC_ENABLE)) {
            return new Forbidden("the topic %s takes no dead letters. Set its %s=true".formatted(name, TOPIC_ENABLE));
        }
        return in(topic, source, copy, view);
    }

    private static Destination ofSource(TopicPartition source, Copy copy, ClusterView view) {
        String name = LetterTopics.of(source.topic(), view.image().topics());
        TopicImage topic = view.image().topics().topic(name);
        Map<String, String> unset = new TreeMap<>(keeping(view.brokerConfigs()));
        if (topic == null) {
            return new Missing(name, unset);
        }
        unset.keySet().removeAll(view.image().configs().ofTopic(name).keySet());
        return unset.isEmpty() ? in(topic, source, copy, view) : new Unprepared(name, unset);
    }

    /** The settings of a topic that keeps each letter. A letter is not compressed, so it may far exceed its source's limit. */
    private static Map<String, String> keeping(BrokerConfigs broker) {
        int requestBytesMax = (Integer) broker.get("socket.request.max.bytes");
        return Map.of(
                "cleanup.policy", "delete",
                "retention.ms", "-1",
                "retention.bytes", "-1",
                "max.message.bytes", Integer.toString(Math.max(requestBytesMax / 2, requestBytesMax - REQUEST_BYTES)));
    }

    private static Found in(TopicImage topic, TopicPartition source, Copy copy, ClusterView view) {
        String name = topic.name();
        int index = source.partition() % topic.partitions().size();
        return new Found(
                new TopicPartition(name, index),
                topic.id(),
                topic.partition(index).leader(),
                rulesOf(view.settingsOf(name)),
                copy);
    }

    /** A log also refuses a batch that is larger than its segments. */
    private static BatchRules rulesOf(TopicSettings topic) {
        BatchRules rules = topic.batches();
        int bytesMax = Math.min(rules.batchBytesMax(), topic.log().segments().bytes());
        return new BatchRules(bytesMax, rules.keysRequired(), rules.timestamps(), rules.packing(), rules.unpacking());
    }
}
