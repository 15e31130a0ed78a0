package io.ottla.broker.console.access;

import io.ottla.broker.console.request.Fields;
import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.controller.image.ClientQuotasImage.Entity;
import io.ottla.controller.image.ClientQuotasImage.Part;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One limit of some clients. In JSON, its value is a text, which no reader rounds.
 *
 * @param limit empty if it is not set
 */
public record Quota(Entity entity, String key, Optional<Double> limit) {
    /** Reads the fields of {@link #toJson}. */
    public static Quota in(Fields fields) throws Refusal {
        Fields entity = fields.object("entity");
        entity.allow(Part.USER, Part.CLIENT_ID, Part.IP);
        List<Part> parts = new ArrayList<>();
        for (String type : entity.names()) {
            parts.add(new Part(type, Optional.ofNullable(entity.textOrNull(type))));
        }
        if (parts.isEmpty()) {
            throw Refusal.wrong("a quota needs a user, a client id or an address");
        }
        if (!fields.names().contains("value")
                || (fields.has("value") && !fields.text("value").matches("[0-9]{1,19}([.][0-9]+)?"))) {
            throw Refusal.wrong("value must be a number in quotes, or null to remove the quota");
        }
        return new Quota(
                new Entity(parts),
                fields.text("key"),
                Optional.ofNullable(fields.textOrNull("value")).map(Double::valueOf));
    }

    /** Null if the limit is not set. */
    public String value() {
        return limit.map(number -> Double.isFinite(number)
                        ? BigDecimal.valueOf(number).stripTrailingZeros().toPlainString()
                        : number.toString())
                .orElse(null);
    }

    /** Empty if the quota names no user. */
    public Optional<String> user() {
        return entity.parts().stream()
                .filter(part -> part.type().equals(Part.USER))
                .findFirst()
                .flatMap(Part::name);
    }

    /** True for the user's own quotas, and for the defaults of all users. */
    boolean concerns(String user) {
        return entity.parts().stream()
                .anyMatch(part -> part.type().equals(Part.USER)
                        && part.name().orElse(user).equals(user));
    }

    Stream<String> names() {
        return entity.parts().stream().flatMap(part -> part.name().stream());
    }

    /** The default of a type has null as its name. */
    public JsonObject toJson() {
        JsonObject names = new JsonObject();
        entity.parts().forEach(part -> names.put(part.type(), part.name().orElse(null)));
        return new JsonObject().put("entity", names).put("key", key).put("value", value());
    }
}
