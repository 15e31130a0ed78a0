package io.ottla.formats.json.link;

import io.ottla.formats.json.text.Printing;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/**
 * Prints a schema with sorted members and sets, and with one spelling for each number. Lists of subschemas keep their
 * order, since a {@code $ref} or a converter may count on it.
 */
public final class NormalForm {
    private static final List<String> SETS = List.of("required", "type", "enum");

    private NormalForm() {}

    /** Changes {@code schema}. */
    public static String of(JsonNode schema) {
        sortSets(schema);
        return Printing.canonical(schema);
    }

    private static void sortSets(JsonNode schema) {
        for (String keyword : SETS) {
            if (schema.get(keyword) instanceof ArrayNode set) {
                Map<String, JsonNode> sorted = new TreeMap<>();
                set.forEach(value -> sorted.put(Printing.canonical(value), value));
                set.removeAll().addAll(sorted.values());
            }
        }
        Subschemas.of(schema).forEach(one -> sortSets(one.getValue()));
    }
}
