package io.ottla.broker.data.deadletter;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.data.partition.TopicSettings;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.configdef.ConfigValues;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.image.ConfigsImage;
import io.ottla.controller.image.TopicImage;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.batch.BatchRules;
import io.ottla.wire.io.Uuid;

/** The place for the letters of a group and partition, by the present settings of the group, the topic and the broker. */
sealed interface Destination {
    String TOPIC_NAME = "errors.deadletterqueue.topic.name";
    String COPY_ENABLE = "errors.deadletterqueue.copy.record.enable";
    String TOPIC_ENABLE = "errors.deadletterqueue.group.enable";
    String NAME_PREFIX = "errors.deadletterqueue.topic.name.prefix";
    String CREATION_ENABLE = "errors.deadletterqueue.auto.create.topics.enable";

    /** @param copies whether letters have the key and value of their records */
    record Found(TopicPartition partition, Uuid topicId, int leaderId, BatchRules rules, boolean copies)
            implements Destination {}

    /** The broker has to create the topic first. */
    record Missing(String topic) implements Destination {}

    /** The group no longer names a topic, and so wants no letters. */
    record Nowhere() implements Destination {}

    /** @param reason names the setting to change */
    record Forbidden(String reason) implements Destination {}

    static Destination of(String groupId, TopicPartition source, ClusterView view) {
        BrokerConfigs broker = view.brokerConfigs();
        ConfigsImage configs = view.image().configs();
        ConfigValues group = broker.groupValues(configs.of(new ConfigResource(ConfigResource.Type.GROUP, groupId)));
        String name = group.text(TOPIC_NAME);
        if (name.isEmpty()) {
            return new Nowhere();
        }
        String prefix = (String) broker.get(NAME_PREFIX);
        if (!name.startsWith(prefix)) {
            return new Forbidden("the name %s does not start with %s. Change the group's %s, or the brokers' %s"
                    .formatted(name, prefix, TOPIC_NAME, NAME_PREFIX));
        }
        TopicImage topic = view.image().topics().topic(name);
        if (topic == null) {
            return (Boolean) broker.get(CREATION_ENABLE)
                    ? new Missing(name)
                    : new Forbidden(
                            "the topic %s does not exist. Create it with %s=true".formatted(name, TOPIC_ENABLE));
        }
        if (!broker.topicValues(configs.ofTopic(name)).booleanValue(TOPIC_ENABLE)) {
            return new Forbidden("the topic %s takes no dead letters. Set its %s=true".formatted(name, TOPIC_ENABLE));
        }
        int index = source.partition() % topic.partitions().size();
        return new Found(
                new TopicPartition(name, index),
                topic.id(),
                topic.partition(index).leader(),
                rulesOf(view.settingsOf(name)),
                group.booleanValue(COPY_ENABLE));
    }

    /** A log also refuses a batch that is larger than its segments. */
    private static BatchRules rulesOf(TopicSettings topic) {
        BatchRules rules = topic.batches();
        int bytesMax = Math.min(rules.batchBytesMax(), topic.log().segments().bytes());
        return new BatchRules(bytesMax, rules.keysRequired(), rules.timestamps(), rules.packing(), rules.unpacking());
    }
}
