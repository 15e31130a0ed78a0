package io.ottla.broker.bin.field;

import io.ottla.broker.text.json.JsonFields;
import io.ottla.broker.text.json.JsonObject;
import java.util.List;

/** The part of one broker's bin that a user may see. */
public record Contents(long retentionMs, List<Holding> holdings) {

    static Contents of(JsonFields json) {
        return new Contents(json.number("retentionMs"), json.objects("holdings", Holding::of));
    }

    public JsonObject toJson() {
        return new JsonObject().put("retentionMs", retentionMs).put("holdings", holdings, Holding::toJson);
    }
}
