package io.ottla.compat.generated;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Arrays;
import java.util.Locale;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * One request of a sequence. Stories, stored sequences and failures all write it in the same way:
 *
 * <pre>
 * {JoinGroup: {groupId: '$group', …}, version: 5, by: 'user', keep: {member: '/member_id'}}
 * </pre>
 *
 * @param body the fields that differ from the defaults of the spec, with {@linkplain Symbols symbols}
 * @param keep for each symbol that the response defines, the JSON pointer to its value. The name of a field instead keeps
 *     a number that the request has sent with success, such as the epoch of a share session
 * @param ordinaryBody the body before it got its odd values
 */
record Step(ApiKeys api, short version, Sender sender, JsonNode body, JsonNode keep, JsonNode ordinaryBody) {
    /** Reads a step. By default, {@link Sender#ADMIN} sends the latest stable version. */
    static Step of(JsonNode written) {
        String name = written.fieldNames().next();
        ApiKeys api = Arrays.stream(ApiKeys.values())
                .filter(key -> key.name.equals(name))
                .findAny()
                .orElseThrow(() -> new IllegalArgumentException("there is no API " + name));
        short version = (short) written.path("version").asInt(api.latestVersion(false));
        Sender sender = Sender.valueOf(written.path("by").asText("admin").toUpperCase(Locale.ROOT));
        return new Step(api, version, sender, written.get(name), written.path("keep"), written.get(name));
    }

    /** Reads a step whose text has a {@code %s} for each value. */
    static Step of(String text, Object... values) {
        Object[] printed = Arrays.stream(values)
                .map(value -> Json.print(value instanceof JsonNode node ? node : Json.of(value)))
                .toArray();
        return of(Json.parse(String.format(Locale.ROOT, text, printed)));
    }

    FieldSpec spec() {
        return FieldSpec.ofRequest(api, version);
    }

    /** For example {@code Fetch v12}. */
    String title() {
        return api.name + " v" + version;
    }

    Step by(Sender other) {
        return new Step(api, version, other, body, keep, ordinaryBody);
    }

    Step withBody(JsonNode other) {
        return new Step(api, version, sender, other, keep, ordinaryBody);
    }

    @Override
    public String toString() {
        ObjectNode written = Json.object().set(api.name, body);
        written.put("version", version);
        if (sender != Sender.ADMIN) {
            written.put("by", sender.name().toLowerCase(Locale.ROOT));
        }
        if (!keep.isMissingNode()) {
            written.set("keep", keep);
        }
        return Json.print(written);
    }
}
