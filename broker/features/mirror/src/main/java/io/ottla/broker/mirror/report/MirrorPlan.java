package io.ottla.broker.mirror.report;

import io.ottla.broker.text.json.JsonFields;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.controller.configdef.Fork;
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
 * @param reversals the topics of this cluster that would become mirrors
 */
public record MirrorPlan(
        String clusterId,
        Map<String, Long> topics,
        List<String> users,
        List<String> problems,
        List<String> warnings,
        List<Reversal> reversals) {
    /** The question to which a plan is the answer. */
    public record Wish(String source, String topics, String groups, boolean acls, boolean reverses) {}

    /**
     * @param source the topic's new key {@code ottla.mirror.source}
     * @param forks an estimate
     */
    public record Reversal(String topic, String source, List<Fork> forks) {
        private JsonObject toJson() {
            return new JsonObject().put("topic", topic).put("source", source).put("forks", Fork.textOf(forks));
        }

        private static Reversal of(JsonFields json) {
            return new Reversal(json.text("topic"), json.text("source"), Fork.parse(json.text("forks")));
        }
    }

    public static MirrorPlan failed(String problem) {
        return new MirrorPlan("", Map.of(), List.of(), List.of(problem), List.of(), List.of());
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

    /** The form in which a broker sends the plan. */
    public JsonObject toAnswer() {
        return toJson().put("reversals", reversals, Reversal::toJson);
    }

    static MirrorPlan of(JsonFields json) {
        Map<String, Long> topics = new TreeMap<>();
        json.object("topics").values().forEach((topic, count) -> topics.put((String) topic, (Long) count));
        return new MirrorPlan(
                json.text("clusterId"),
                topics,
                json.texts("users"),
                json.texts("problems"),
                json.has("warnings") ? json.texts("warnings") : List.of(),
                json.has("reversals") ? json.objects("reversals", Reversal::of) : List.of());
    }
}
