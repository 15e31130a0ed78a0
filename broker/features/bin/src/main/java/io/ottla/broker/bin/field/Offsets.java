package io.ottla.broker.bin.field;

import io.ottla.broker.text.json.JsonFields;
import io.ottla.broker.text.json.JsonObject;

/** The offsets from {@code first} up to {@code end}, which is excluded. There may be none. */
public record Offsets(long first, long end) {
    public static final Offsets NONE = new Offsets(0, 0);

    public long count() {
        return Math.max(0, end - first);
    }

    public static Offsets of(JsonFields json) {
        return new Offsets(json.number("first"), json.number("end"));
    }

    public JsonObject toJson() {
        return new JsonObject().put("first", first).put("end", end);
    }
}
