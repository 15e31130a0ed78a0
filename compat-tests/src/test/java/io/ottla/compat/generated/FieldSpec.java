package io.ottla.compat.generated;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * A field of a request in one version, read from the specs in Kafka's client jar. A whole request is a field of the type
 * {@code struct}.
 *
 * @param name as in Kafka's JSON form of a request, such as {@code timeoutMs}
 * @param type of the value, or of an array's elements: {@code struct}, {@code string}, {@code int32}, {@code uuid} …
 * @param entityType what the value names, such as {@code topicName}; empty if the spec does not say
 * @param defaultText the default of the spec; empty if it has none
 * @param fields the fields of a struct
 */
record FieldSpec(
        String name,
        String type,
        boolean isArray,
        boolean isNullable,
        String entityType,
        String defaultText,
        List<FieldSpec> fields) {
    static final String STRUCT = "struct";

    private static final Map<ApiKeys, JsonNode> SPECS = new EnumMap<>(ApiKeys.class);

    static FieldSpec ofRequest(ApiKeys api, short version) {
        JsonNode spec =
                SPECS.computeIfAbsent(api, key -> Json.resource("/common/message/" + key.name + "Request.json"));
        return new FieldSpec(api.name, STRUCT, false, false, "", "", fieldsOf(spec, spec, version));
    }

    private static List<FieldSpec> fieldsOf(JsonNode struct, JsonNode message, short version) {
        List<FieldSpec> fields = new ArrayList<>();
        for (JsonNode field : struct.path("fields")) {
            if (includes(field.path("versions").asText(), version)) {
                fields.add(of(field, message, version));
            }
        }
        return fields;
    }

    private static FieldSpec of(JsonNode field, JsonNode message, short version) {
        String name = field.get("name").asText();
        String declaredType = field.get("type").asText();
        String type = declaredType.replace("[]", "");
        JsonNode struct = message.path("commonStructs")
                .valueStream()
                .filter(common -> common.get("name").asText().equals(type))
                .findAny()
                .orElse(field);
        return new FieldSpec(
                Character.toLowerCase(name.charAt(0)) + name.substring(1),
                struct.has("fields") ? STRUCT : type,
                declaredType.startsWith("[]"),
                includes(field.path("nullableVersions").asText(), version),
                field.path("entityType").asText(),
                field.path("default").asText(),
                fieldsOf(struct, message, version));
    }

    /** Reads a range such as {@code 3}, {@code 3+} or {@code 3-5}. */
    private static boolean includes(String range, short version) {
        if (range.isEmpty() || range.equals("none")) {
            return false;
        }
        String[] ends = range.replace("+", "-" + Short.MAX_VALUE).split("-", -1);
        return Short.parseShort(ends[0]) <= version && version <= Short.parseShort(ends[ends.length - 1]);
    }

    /** The spec of this array's elements. */
    FieldSpec element() {
        return new FieldSpec(name, type, false, false, entityType, "", fields);
    }

    /** The value that a client sends if it does not set the field. */
    JsonNode defaultValue() {
        if (defaultText.equals("null") && isNullable) {
            return Json.of(null);
        }
        if (isArray) {
            return Json.array();
        }
        return switch (type) {
            case STRUCT -> Json.object();
            case "string", "bytes" -> Json.of(defaultText.equals("null") ? "" : defaultText);
            case "records" -> Json.of(null);
            case "uuid" -> Json.of(Symbols.NO_ID);
            case "bool" -> Json.of(Boolean.parseBoolean(defaultText));
            default -> Json.of(defaultText.isEmpty() ? 0 : Long.decode(defaultText));
        };
    }
}
