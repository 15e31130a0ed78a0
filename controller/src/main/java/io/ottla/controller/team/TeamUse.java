package io.ottla.controller.team;

import io.ottla.broker.text.Words;
import io.ottla.broker.text.json.JsonFields;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.controller.decide.ConfigRules;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.TopicImage;
import java.util.ArrayList;
import java.util.List;

/**
 * The part of its limits that a team uses.
 *
 * @param bytes at full retention, without the unbounded topics
 * @param unboundedTopics the topics whose size no retention limits
 * @param topicsBelowMinReplicas the topics of which a partition has fewer replicas than the team's minimum
 */
public record TeamUse(int topics, long partitions, long bytes, int unboundedTopics, int topicsBelowMinReplicas) {
    /** @param nodeId the node whose settings give the defaults of topics */
    public static TeamUse of(Team team, List<TopicImage> topics, ClusterImage image, ConfigRules rules, int nodeId) {
        Claims claims = new Claims(image, rules, nodeId);
        Claim all = Claim.NONE;
        int unbounded = 0;
        int belowMin = 0;
        for (TopicImage topic : topics) {
            Claim claim = claims.of(topic);
            all = all.plus(claim);
            unbounded += claim.unboundedReplicas() > 0 ? 1 : 0;
            boolean isBelowMin = topic.partitions().values().stream()
                    .anyMatch(partition ->
                            Claims.replicasOf(partition) < team.minReplicas().orElse(1));
            belowMin += isBelowMin ? 1 : 0;
        }
        return new TeamUse(topics.size(), all.partitions(), all.bytesAsLong(), unbounded, belowMin);
    }

    /** Says how the team exceeds its limits, as it can after they were declared or lowered. */
    public List<String> excesses(Team team) {
        List<String> excesses = new ArrayList<>();
        if (partitions > team.maxPartitions().orElse(Integer.MAX_VALUE)) {
            excesses.add("too many partitions");
        }
        if (bytes > team.maxBytes().orElse(Long.MAX_VALUE)) {
            excesses.add("too many bytes");
        }
        if (unboundedTopics > 0 && team.maxBytes().isPresent()) {
            excesses.add(Words.some(unboundedTopics, "topic") + " of unbounded size");
        }
        if (topicsBelowMinReplicas > 0) {
            excesses.add(Words.some(topicsBelowMinReplicas, "topic") + " with too few replicas");
        }
        return excesses;
    }

    public static TeamUse of(JsonFields json) {
        return new TeamUse(
                json.integer("topics"),
                json.number("partitions"),
                json.number("bytes"),
                json.integer("unboundedTopics"),
                json.integer("topicsBelowMinReplicas"));
    }

    public JsonObject toJson() {
        return new JsonObject()
                .put("topics", topics)
                .put("partitions", partitions)
                .put("bytes", bytes)
                .put("unboundedTopics", unboundedTopics)
                .put("topicsBelowMinReplicas", topicsBelowMinReplicas);
    }
}
