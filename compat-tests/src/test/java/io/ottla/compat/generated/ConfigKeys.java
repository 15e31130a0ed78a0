package io.ottla.compat.generated;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The configuration keys of each type of resource, as the running Kafka describes them, and values to try for them. */
final class ConfigKeys {
    // The types of values in DescribeConfigs.
    private static final int BOOLEAN = 1;
    private static final int STRING = 2;
    private static final int DOUBLE = 6;
    private static final int LIST = 7;

    private static final List<String> NUMBERS = List.of(
            "0",
            "1",
            "2",
            "-1",
            "-2",
            "9",
            "1000",
            "20000",
            "60000",
            "1048576",
            "2147483647",
            "2147483648",
            "9223372036854775807");
    private static final List<String> ODD_NUMBERS =
            List.of("", " 1000 ", "+1000", "1e3", "0x10", "1.5", "NaN", "1_000");

    /** A word that the documentation of a key quotes is usually one of its values. */
    private static final Pattern QUOTED = Pattern.compile("(?:<code>|[\"'`])([\\w:*-]{1,24})(?:</code>|[\"'`])");

    private final Map<Integer, List<JsonNode>> byResourceType = new HashMap<>();

    ConfigKeys(Cluster kafka) {
        Map<Integer, String> resources = Map.of(2, "__consumer_offsets", 4, "2", 16, "any", 32, "any");
        resources.forEach((type, name) -> {
            Step describe = Step.of(
                    "{DescribeConfigs: {resources: [{resourceType: %s, resourceName: %s, configurationKeys: null}],"
                            + " includeDocumentation: true}}",
                    type, name);
            byResourceType.put(
                    type,
                    kafka.call(describe)
                            .at("/results/0/configs")
                            .valueStream()
                            // Kafka lists each key of its file, also one that only Ottla knows and checks.
                            .filter(key -> !key.get("name").asText().startsWith("ottla."))
                            .sorted(Comparator.comparing(key -> key.get("name").asText()))
                            .toList());
        });
    }

    /** Returns a struct with the {@code name} and a {@code value} of a key, as a {@link Story} asks for it. */
    ObjectNode draw(JsonNode wanted, Dice dice) {
        JsonNode key = dice.oneOf(byResourceType.get(wanted.get("keyOf").asInt()).stream()
                .filter(each ->
                        each.get("name").asText().matches(wanted.path("like").asText(".*")))
                .filter(each -> !(wanted.has("dynamic") && each.get("read_only").asBoolean()))
                .toList());
        return Json.object().put("name", key.get("name").asText()).put("value", dice.oneOf(valuesFor(key, dice)));
    }

    private static List<String> valuesFor(JsonNode key, Dice dice) {
        int type = key.get("config_type").asInt();
        if (type == BOOLEAN) {
            return List.of("true", "false", "true", "false", "TRUE", " true", "1");
        }
        if (type == DOUBLE) {
            return List.of("0", "0.1", "1", "1.1", "-0.1", "NaN", "Infinity", "1e-1", "0.5f");
        }
        if (type > STRING && type < DOUBLE) {
            return dice.percent(85) ? NUMBERS : ODD_NUMBERS;
        }
        List<String> words = new ArrayList<>(List.of("", "unknown", "*", "0:2"));
        QUOTED.matcher(key.path("documentation").asText()).results().forEach(word -> words.add(word.group(1)));
        // The values of other keys, such as ports and paths, differ between runs.
        if (key.get("config_source").asInt() == 5 && key.get("value").isTextual()) {
            words.add(key.get("value").asText());
        }
        if (type == LIST && dice.percent(40)) {
            return List.of(dice.oneOf(words) + dice.oneOf(List.of(",", " , ")) + dice.oneOf(words));
        }
        return Collections.unmodifiableList(words);
    }
}
