package io.ottla.broker.cli.backup.format;

import io.ottla.broker.text.json.JsonFields;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.wire.io.Uuid;
import java.util.Map;

/**
 * All of a topic but its records.
 *
 * @param id zero before Kafka 2.8
 * @param replicas zero if the cluster names no replicas
 * @param settings the topic's own
 * @param defaults the cluster's values for the other keys that decide which records the topic takes and keeps
 */
public record TopicFacts(
        String name,
        Uuid id,
        int partitions,
        int replicas,
        Map<String, String> settings,
        Map<String, String> defaults) {
    public String valueOf(String key, String otherwise) {
        return settings.getOrDefault(key, defaults.getOrDefault(key, otherwise));
    }

    /** A cluster without topic ids is too old for delays, and for the tagged field that asks for waiting records. */
    public boolean isDelayed() {
        return !id.isZero() && !valueOf(OttlaConfigKeys.DELIVERY_DELAY_MS, "0").equals("0");
    }

    public boolean hasCleanupPolicy(String policy) {
        return valueOf("cleanup.policy", "delete").contains(policy);
    }

    JsonObject toJson() {
        return new JsonObject()
                .put("topic", name)
                .put("id", id.toString())
                .put("partitions", partitions)
                .put("replicas", replicas)
                .put("settings", JsonLines.of(settings))
                .put("defaults", JsonLines.of(defaults));
    }

    static TopicFacts of(JsonFields json, SharedMaps maps) {
        return new TopicFacts(
                json.text("topic"),
                Uuid.parse(json.text("id")),
                json.integer("partitions"),
                json.integer("replicas"),
                maps.share(JsonLines.map(json, "settings", text -> text)),
                maps.share(JsonLines.map(json, "defaults", text -> text)));
    }
}
