package io.ottla.broker.schemas;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.data.partition.TopicSettings;
import io.ottla.controller.decide.CreateTopics;
import io.ottla.controller.image.TopicImage;
import io.ottla.schemas.topic.SchemaTopic;
import io.ottla.storage.retention.Retention;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The settings that the registry's topic gets, and those that it must have. */
final class TopicRules {
    private static final int REPLICAS_MAX = 3;
    private static final int BATCH_BYTES_MAX = 16 << 20;
    private static final int SEGMENT_BYTES = 2 * BATCH_BYTES_MAX;
    private static final long DAY_MS = 86_400_000;

    private TopicRules() {}

    /** The default counts too, since the brokers of a new cluster may not all have registered yet. */
    static int replicas(ClusterView view) {
        int byDefault = (Integer) view.fileConfigs().get("default.replication.factor");
        return Math.clamp(Math.max(byDefault, view.image().nodes().allBrokers().size()), 1, REPLICAS_MAX);
    }

    static int minInSync(int replicas) {
        return Math.max(1, replicas - 1);
    }

    /** Each record is flushed. If a power failure lost an id, its next schema would misread the records of the first. */
    static CreateTopics creation(ClusterView view) {
        int replicas = replicas(view);
        Map<String, String> configs = new TreeMap<>(Map.of(
                "cleanup.policy", "compact",
                "min.insync.replicas", Integer.toString(minInSync(replicas)),
                "flush.messages", "1",
                "unclean.leader.election.enable", "false",
                "max.message.bytes", Integer.toString(BATCH_BYTES_MAX),
                "segment.bytes", Integer.toString(SEGMENT_BYTES),
                "delete.retention.ms", Long.toString(DAY_MS)));
        return new CreateTopics(
                List.of(new CreateTopics.NewTopic(SchemaTopic.NAME, 1, (short) replicas, List.of(), configs)), false);
    }

    /** The reason why the existing topic takes no schemas, with its remedy. */
    static Optional<String> flaw(ClusterView view) {
        TopicImage topic = view.image().topics().topic(SchemaTopic.NAME);
        if (topic == null) {
            return Optional.empty();
        }
        if (topic.partitions().size() > 1) {
            return Optional.of("it has " + topic.partitions().size()
                    + " partitions. Copy its records to a compacted topic with one partition");
        }
        TopicSettings settings = view.settingsOf(SchemaTopic.NAME);
        Retention retention = settings.log().retention();
        if (settings.log().cleanup().deletes() && (retention.retentionMs() >= 0 || retention.retentionBytes() >= 0)) {
            return Optional.of("it deletes old records. Set its cleanup.policy to compact");
        }
        return settings.deliveryDelayMs() > 0
                ? Optional.of("it delays its records. Remove its ottla.delivery.delay.ms")
                : Optional.empty();
    }
}
