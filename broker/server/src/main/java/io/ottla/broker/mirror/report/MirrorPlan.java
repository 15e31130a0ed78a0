package io.ottla.broker.mirror.report;

import io.ottla.storage.json.JsonFields;
import io.ottla.storage.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a broker finds when it tries a source with a user's choice.
 *
 * @param topics the matching topics of the source, each with its number of partitions
 * @param users the principals in the ACLs that would be copied
 * @param problems a sentence for each reason not to start
 * @param warnings sentences on the trouble that can be foreseen, each with its advice
 */
public record MirrorPlan(
        String clusterId, Map<String, Long> topics, List<String> users, List<String> problems, List<String> warnings) {
    /** The question to which a plan is the answer. */
    public record Wish(String source, String topics, String groups, boolean acls) {}

    public static MirrorPlan failed(String problem) {
        return new MirrorPlan("", Map.of(), List.of(), List.of(problem), List.of());
    }

    public JsonObject toJson() {
        JsonObject partitions = new JsonObject();
        topics.forEach(partitions::put);
        return new JsonObject()
                .put("clusterId", clusterId)
                .put("topics", partitions)
                .putTexts("users", users)
                .putTexts("problems", problems)
                .putTexts("warnings", warnings);
    }

    static MirrorPlan of(JsonFields json) {
        Map<String, Long> topics = new TreeMap<>();
        json.object("topics").values().forEach((topic, count) -> topics.put((String) topic, (Long) count));
        return new MirrorPlan(
                json.text("clusterId"),
                topics,
                MirrorField.texts(json, "users"),
                MirrorField.texts(json, "problems"),
                json.has("warnings") ? MirrorField.texts(json, "warnings") : List.of());
    }
}
