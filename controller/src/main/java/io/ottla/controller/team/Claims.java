package io.ottla.controller.team;

import io.ottla.controller.decide.ConfigRules;
import io.ottla.controller.decide.Reassignment;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.TopicImage;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Works out the {@link Claim} of partitions from their topic's settings.
 *
 * <p>Retention deletes whole segments, so a replica grows to {@code retention.bytes} and one more segment. A time of
 * retention bounds no size, since producers may write at any rate. Neither does compaction.
 */
final class Claims {
    private static final String CLEANUP_POLICY = "cleanup.policy";
    private static final String RETENTION_BYTES = "retention.bytes";
    private static final String SEGMENT_BYTES = "segment.bytes";
    private static final String INTERNAL_SEGMENT_BYTES = "internal.segment.bytes";

    private final ClusterImage image;
    private final ConfigRules rules;
    private final int nodeId;
    private final Map<String, Optional<String>> defaults = new HashMap<>();

    /** @param nodeId the node whose settings give the defaults of topics */
    Claims(ClusterImage image, ConfigRules rules, int nodeId) {
        this.image = image;
        this.rules = rules;
        this.nodeId = nodeId;
    }

    static int replicasOf(PartitionRegistration partition) {
        return replicasOf(Reassignment.of(partition));
    }

    /** Counts the replicas after a move or after its cancellation, whichever are more. */
    static int replicasOf(Reassignment move) {
        return move.replicas().size()
                - Math.min(move.adding().size(), move.removing().size());
    }

    Claim of(TopicImage topic) {
        return of(topic, image.configs().ofTopic(topic.name()));
    }

    Claim of(TopicImage topic, Map<String, String> settings) {
        long replicas = topic.partitions().values().stream()
                .mapToLong(Claims::replicasOf)
                .sum();
        return of(topic.partitions().size(), replicas, settings);
    }

    /** @param replicas of all partitions together */
    Claim of(int partitions, long replicas, Map<String, String> settings) {
        BigInteger retention = new BigInteger(valueOf(RETENTION_BYTES, settings).orElseThrow());
        if (retention.signum() < 0 || !deletes(settings)) {
            return new Claim(partitions, BigInteger.ZERO, replicas);
        }
        BigInteger segment = new BigInteger(valueOf(INTERNAL_SEGMENT_BYTES, settings)
                .or(() -> valueOf(SEGMENT_BYTES, settings))
                .orElseThrow());
        return new Claim(partitions, retention.add(segment).multiply(BigInteger.valueOf(replicas)), 0);
    }

    /** Tells if retention applies to a topic with these settings. */
    boolean deletes(Map<String, String> settings) {
        return Stream.of(valueOf(CLEANUP_POLICY, settings).orElseThrow().split(","))
                .anyMatch(policy -> policy.trim().equals("delete"));
    }

    private Optional<String> valueOf(String key, Map<String, String> settings) {
        return Optional.ofNullable(settings.get(key))
                .or(() -> defaults.computeIfAbsent(
                        key, _ -> Optional.ofNullable(rules.effectiveTopicValue(key, Map.of(), nodeId, image))))
                .map(String::trim);
    }
}
