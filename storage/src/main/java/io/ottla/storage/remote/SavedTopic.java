package io.ottla.storage.remote;

import io.ottla.broker.text.json.JsonFields;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.wire.io.Uuid;
import java.util.Map;
import java.util.TreeMap;

/**
 * A topic as a restore creates it again.
 *
 * @param configs the topic's own settings
 * @param defaults the brokers' values for the other keys that a restored topic keeps
 * @param eraStart the lowest leader epoch of its {@link Era}
 * @param nextProducerId above all ids that its cluster has given out
 */
public record SavedTopic(
        String name,
        Uuid id,
        int partitions,
        int replicationFactor,
        Map<String, String> configs,
        Map<String, String> defaults,
        int eraStart,
        long nextProducerId) {

    JsonObject toJson() {
        return new JsonObject()
                .put("name", name)
                .put("id", id.toString())
                .put("partitions", partitions)
                .put("replicationFactor", replicationFactor)
                .put("configs", objectOf(configs))
                .put("defaults", objectOf(defaults))
                .put("eraStart", eraStart)
                .put("nextProducerId", nextProducerId);
    }

    private static JsonObject objectOf(Map<String, String> texts) {
        JsonObject object = new JsonObject();
        new TreeMap<>(texts).forEach(object::put);
        return object;
    }

    /** @param known lets topics with equal defaults share one map */
    static SavedTopic of(JsonFields json, Map<Map<String, String>, Map<String, String>> known) {
        return new SavedTopic(
                json.text("name"),
                Uuid.parse(json.text("id")),
                json.integer("partitions"),
                json.integer("replicationFactor"),
                textsOf(json.object("configs")),
                known.computeIfAbsent(textsOf(json.object("defaults")), first -> first),
                json.integer("eraStart"),
                json.number("nextProducerId"));
    }

    private static Map<String, String> textsOf(JsonFields object) {
        Map<String, String> texts = new TreeMap<>();
        object.values().keySet().forEach(key -> texts.put(key.toString(), object.text(key.toString())));
        return texts;
    }
}
