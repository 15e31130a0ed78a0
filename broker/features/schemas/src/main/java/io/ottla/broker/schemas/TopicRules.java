package io.ottla.broker.schemas;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.data.partition.TopicSettings;
import io.ottla.controller.configdef.TopicMirror;
import io.ottla.controller.decide.CreateTopics;
import io.ottla.controller.image.TopicImage;
import io.ottla.registry.topic.SchemaTopic;
import io.ottla.storage.retention.Retention;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The settings that the registry's topic gets, and those that it must have. */
public final class TopicRules {
    static final int REPLICAS_MAX = 3;
    private static final int BATCH_BYTES_MAX = 16 << 20;
    private static final int SEGMENT_BYTES = 2 * BATCH_BYTES_MAX;
    private static final long DAY_MS = 86_400_000;

    private TopicRules() {}

    /** @param brokers the number of brokers that take replicas */
    static int replicas(int brokers) {
        return Math.clamp(brokers, 1, REPLICAS_MAX);
    }

    static int minInSync(int replicas) {
        return Math.max(1, replicas - 1);
    }

    /** Each record is flushed. If a power failure lost an id, its next schema would misread the records of the first. */
    public static CreateTopics.NewTopic newTopic(int brokers) {
        int replicas = replicas(brokers);
        Map<String, String> configs = new TreeMap<>(Map.of(
                "cleanup.policy",
                "compact",
                "flush.messages",
                "1",
                "unclean.leader.election.enable",
                "false",
                "max.message.bytes",
                Integer.toString(BATCH_BYTES_MAX),
                "segment.bytes",
                Integer.toString(SEGMENT_BYTES),
                "delete.retention.ms",
                Long.toString(DAY_MS)));
        // A minimum of 1 would hide the cluster's own after the topic has got more replicas.
        if (minInSync(replicas) > 1) {
            configs.put("min.insync.replicas", Integer.toString(minInSync(replicas)));
        }
        return new CreateTopics.NewTopic(SchemaTopic.NAME, 1, (short) replicas, List.of(), configs);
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

    /** Unlike a flaw, this is normal at a second site. A write waits for a promotion that has begun. */
    static Optional<String> whyReadOnly(ClusterView view) {
        return TopicMirror.of(view.image().configs().ofTopic(SchemaTopic.NAME))
                .filter(mirror -> mirror.state() == TopicMirror.State.COPYING || mirror.isReversing())
                .map(mirror -> "it is a mirror. Send them to its source, or run 'ottla mirror promote "
                        + mirror.source().name() + "'");
    }
}
