package io.ottla.tools.write;

import io.ottla.broker.text.json.CompactJson;
import io.ottla.broker.text.json.Json;
import io.ottla.tools.encode.RecordJson;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads a line of {@code kcat -J}.
 *
 * <pre>
 * {"topic":"orders","partition":0,"offset":7,"tstype":"create","ts":1798369764000,"broker":1,
 *  "headers":["trace","7"],"key":null,"payload":"17"}
 * </pre>
 */
final class KcatLine {
    private KcatLine() {}

    /** Gives the fields the names of {@code ottla read --json}. Any other line stays as it is. */
    static RecordJson translated(RecordJson line) {
        if (!line.members().containsKey("payload") || line.members().containsKey("value")) {
            return line;
        }
        Map<String, String> members = new LinkedHashMap<>(line.members());
        members.keySet().removeAll(List.of("tstype", "broker"));
        members.put("value", members.remove("payload"));
        if (members.containsKey("ts")) {
            members.put("timestamp", members.remove("ts"));
        }
        members.put("headers", headersOf(members.getOrDefault("headers", "[]")));
        return new RecordJson(members);
    }

    /** Turns a list of names and values into a list of objects. {@link RecordJson} judges all other forms. */
    private static String headersOf(String json) {
        try {
            if (!(Json.value(json) instanceof List<?> flat)) {
                return json;
            }
            List<Map<String, Object>> headers = new ArrayList<>();
            for (int at = 0; at < flat.size(); at += 2) {
                if (!(flat.get(at) instanceof String name) || at + 1 == flat.size()) {
                    return json;
                }
                Object value = flat.get(at + 1);
                headers.add(value == null ? Map.of("key", name) : Map.of("key", name, "value", value));
            }
            return CompactJson.of(headers);
        } catch (Json.InvalidJsonException invalid) {
            return json;
        }
    }
}
