package io.ottla.compat.generated;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * In some responses, the entry of a topic only holds the results of its partitions. A request may name a topic twice, or
 * without partitions. One broker may then join or drop the entries, while the other echoes them. Clients read the same results from
 * both.
 */
final class TopicEntries {
    private static final Set<ApiKeys> OF_PARTITIONS = Set.of(
            ApiKeys.PRODUCE,
            ApiKeys.FETCH,
            ApiKeys.TXN_OFFSET_COMMIT,
            ApiKeys.LIST_OFFSETS,
            ApiKeys.ADD_PARTITIONS_TO_TXN,
            ApiKeys.WRITE_TXN_MARKERS);
    private static final Set<String> HOLDERS =
            Set.of("responses", "topics", "topic_results", "results_by_topic_v3_and_below", "markers");

    private TopicEntries() {}

    /** Returns the response with one entry for each topic that has results. */
    static JsonNode joined(ApiKeys api, JsonNode response) {
        if (!OF_PARTITIONS.contains(api)) {
            return response;
        }
        JsonNode copy = response.deepCopy();
        joinWithin(copy);
        return copy;
    }

    private static void joinWithin(JsonNode value) {
        if (value instanceof ObjectNode struct) {
            HOLDERS.stream().filter(struct::has).forEach(field -> struct.set(field, join(struct.get(field))));
        }
        value.forEach(TopicEntries::joinWithin);
        if (value instanceof ArrayNode entries) {
            entries.removeIf(entry -> entry.has("topics") && entry.get("topics").isEmpty());
        }
    }

    private static ArrayNode join(JsonNode entries) {
        Map<List<JsonNode>, JsonNode> byName = new LinkedHashMap<>();
        for (JsonNode entry : entries) {
            if (!resultsOf(entry).isEmpty()) {
                byName.merge(entry.valueStream().filter(JsonNode::isValueNode).toList(), entry, (first, further) -> {
                    resultsOf(first).addAll(resultsOf(further));
                    return first;
                });
            }
        }
        return Json.array().addAll(byName.values());
    }

    private static ArrayNode resultsOf(JsonNode entry) {
        return (ArrayNode)
                entry.valueStream().filter(JsonNode::isArray).findAny().orElseThrow();
    }
}
