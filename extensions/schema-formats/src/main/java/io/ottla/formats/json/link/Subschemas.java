package io.ottla.formats.json.link;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** Finds the subschemas of a schema. Other objects, such as a default, are data even if they look like a schema. */
final class Subschemas {
    private static final Set<String> WITH_NAMES =
            Set.of("properties", "patternProperties", "definitions", "$defs", "dependencies", "dependentSchemas");
    private static final Set<String> WITHOUT_NAMES = Set.of(
            "additionalItems",
            "additionalProperties",
            "allOf",
            "anyOf",
            "contains",
            "contentSchema",
            "else",
            "if",
            "items",
            "not",
            "oneOf",
            "prefixItems",
            "propertyNames",
            "then",
            "unevaluatedItems",
            "unevaluatedProperties");

    private Subschemas() {}

    /** Returns the direct subschemas that are objects, each with its way from the schema: {@code properties/name}. */
    static List<Map.Entry<String, JsonNode>> of(JsonNode schema) {
        List<Map.Entry<String, JsonNode>> found = new ArrayList<>();
        for (Map.Entry<String, JsonNode> member : schema.properties()) {
            String keyword = member.getKey();
            JsonNode value = member.getValue();
            if (WITH_NAMES.contains(keyword)) {
                value.properties().forEach(one -> found.add(Map.entry(keyword + "/" + one.getKey(), one.getValue())));
            } else if (WITHOUT_NAMES.contains(keyword)) {
                found.add(member);
                for (int i = 0; value.isArray() && i < value.size(); i++) {
                    found.add(Map.entry(keyword + "/" + i, value.get(i)));
                }
            }
        }
        found.removeIf(one -> !one.getValue().isObject());
        return found;
    }
}
