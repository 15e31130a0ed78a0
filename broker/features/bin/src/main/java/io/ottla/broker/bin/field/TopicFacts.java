package io.ottla.broker.bin.field;

import io.ottla.broker.text.json.JsonFields;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.controller.configdef.TopicKeyTable;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.TopicImage;
import java.util.Map;
import java.util.TreeMap;

/**
 * What the cluster's metadata has said about a topic.
 *
 * @param settings those that users have set
 */
public record TopicFacts(int partitions, boolean isTiered, Map<String, String> settings) {

    public static TopicFacts of(ClusterImage image, TopicImage topic) {
        Map<String, String> own = image.configs().ofTopic(topic.name());
        boolean isTiered = Boolean.parseBoolean(
                own.getOrDefault("remote.storage.enable", "").strip());
        return new TopicFacts(topic.partitions().size(), isTiered, TopicKeyTable.setByUsers(own));
    }

    public static TopicFacts of(JsonFields json) {
        Map<String, String> settings = new TreeMap<>();
        json.object("settings").values().forEach((key, value) -> settings.put(key.toString(), value.toString()));
        return new TopicFacts(json.integer("partitions"), json.get("isTiered", Boolean.class), settings);
    }

    public JsonObject toJson() {
        JsonObject values = new JsonObject();
        settings.forEach(values::put);
        return new JsonObject()
                .put("partitions", partitions)
                .put("isTiered", isTiered)
                .put("settings", values);
    }
}
