package io.ottla.broker.console.access;

import io.ottla.broker.console.request.Fields;
import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.text.ByteSize;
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
        if (!fields.names().contains("value")) {
            throw Refusal.wrong("value must be a number in quotes, or null to remove the quota");
        }
        String key = fields.text("key");
        return new Quota(
                new Entity(parts),
                key,
                fields.has("value") ? Optional.of(limitIn(fields.text("value"), key)) : Optional.empty());
    }

    /** A rate of bytes may have a unit, as in {@code 10kB}. */
    private static double limitIn(String text, String key) throws Refusal {
        if (text.matches("[0-9]{1,19}([.][0-9]+)?")) {
            return Double.parseDouble(text);
        }
        if (!key.endsWith("_byte_rate")) {
            throw Refusal.wrong("value must be a number, such as 25 or 0.5");
        }
        try {
            return (double) ByteSize.parse(text);
        } catch (IllegalArgumentException wrong) {
            throw Refusal.wrong("value must be a number of bytes from 1 on, such as 500000, 50MB or 1.5GiB");
        }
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
