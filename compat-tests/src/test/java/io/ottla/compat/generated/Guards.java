package io.ottla.compat.generated;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Defuses the requests that both clusters would obey, and that would spoil them for the later sequences. */
final class Guards {
    private Guards() {}

    static Step applyTo(Step step) {
        JsonNode body = step.body();
        return switch (step.api()) {
            // A quota for all users or for this address would throttle the test itself.
            case ALTER_CLIENT_QUOTAS -> hasSmallQuota(body) ? onlyValidating(step) : step;
            case ALTER_CONFIGS, INCREMENTAL_ALTER_CONFIGS -> hasRiskySetting(body) ? onlyValidating(step) : step;
            // Kafka drops batches without a sign if a partition has two or none. Stored sequences show both
            // differences.
            case PRODUCE -> step.withBody(withOneBatchForEachPartition(body));
            default -> step;
        };
    }

    private static JsonNode withOneBatchForEachPartition(JsonNode body) {
        JsonNode copy = body.deepCopy();
        Set<List<Object>> seen = new HashSet<>();
        for (JsonNode topic : copy.path("topicData")) {
            if (topic.get("partitionData") instanceof ArrayNode partitions) {
                partitions.removeIf(partition -> !partition.has("records")
                        || !seen.add(List.of(
                                topic.path("name"),
                                topic.path("topicId"),
                                partition.path("index").asInt())));
            }
        }
        return copy;
    }

    private static boolean hasSmallQuota(JsonNode body) {
        boolean mayHitTest = body.findValues("entityName").stream()
                .anyMatch(name -> !name.asText().startsWith("$"));
        return mayHitTest && body.findValues("value").stream().anyMatch(value -> !(value.asDouble() >= 1e6));
    }

    /** Of a broker's settings, only some defaults of topics are really changed. The others concern threads and listeners. */
    private static boolean hasRiskySetting(JsonNode body) {
        List<JsonNode> resources = body.path("resources").valueStream().toList();
        return resources.stream()
                .filter(resource ->
                        List.of(4, 8).contains(resource.path("resourceType").asInt()))
                .flatMap(resource -> resource.findValuesAsText("name").stream())
                .anyMatch(
                        name -> !name.matches(
                                "log\\.(message\\.timestamp\\.type|segment\\.bytes|index\\.interval\\.bytes)"
                                        + "|compression\\..*|unclean\\.leader\\.election\\.enable|num\\.partitions|default\\.replication\\.factor|\\$.*"));
    }

    private static Step onlyValidating(Step step) {
        ObjectNode body = step.body().deepCopy();
        return step.withBody(body.put("validateOnly", true));
    }
}
