package io.ottla.broker.security.acl;

import io.ottla.broker.text.json.Json;
import io.ottla.broker.text.json.JsonFields;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.controller.access.Asker;
import io.ottla.controller.access.Standing;
import io.ottla.controller.access.UserGroups;
import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.RawTaggedField;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Tells a client its own {@link Standing}, in a tagged field of DescribeCluster. Kafka's protocol tells neither the
 * principal nor the authorizer's settings. The question is empty, and the answer is a JSON object.
 */
public final class StandingField {
    private static final int TAG = PrivateTags.STANDING;

    private StandingField() {}

    public static RawTaggedField question() {
        return new RawTaggedField(TAG, new byte[0]);
    }

    public static RawTaggedField of(Standing standing) {
        JsonObject json = new JsonObject()
                .put("principal", standing.asker().principal())
                .put("address", standing.asker().address())
                .put("superUser", standing.isSuperUser())
                .put("allowWithoutAcl", standing.allowWithoutAcl())
                .putTexts("groups", standing.asker().groups().names());
        return new RawTaggedField(TAG, json.toBytes());
    }

    /** Empty if the answer has no such field that this release can read. */
    public static Optional<Standing> in(List<RawTaggedField> answer) {
        return answer.stream().filter(field -> field.tag() == TAG).findFirst().flatMap(StandingField::read);
    }

    private static Optional<Standing> read(RawTaggedField field) {
        try {
            Map<String, Object> fields = Json.object(new String(field.data(), StandardCharsets.UTF_8));
            JsonFields json = new JsonFields(fields);
            // Releases up to 1.3.0 send no groups.
            UserGroups groups = fields.get("groups") instanceof List<?> names
                    ? UserGroups.of(names.stream().map(String::valueOf).toList())
                    : UserGroups.NONE;
            return Optional.of(new Standing(
                    new Asker(json.text("principal"), json.text("address"), groups),
                    json.get("superUser", Boolean.class),
                    json.get("allowWithoutAcl", Boolean.class)));
        } catch (Json.InvalidJsonException | IllegalArgumentException unreadable) {
            return Optional.empty();
        }
    }
}
