package io.ottla.broker.bin.field;

import io.ottla.broker.text.json.JsonFields;
import io.ottla.broker.text.json.JsonObject;

/**
 * The records of one partition in one broker's bin.
 *
 * @param offsets as far as they are known to be committed. If none are, those in the files
 * @param deletedMs the time at which the first of them went to the bin
 */
public record Holding(Origin origin, int partition, Offsets offsets, long bytes, long deletedMs) {

    /** True for the traces of records that have left the bin. Even a log without records takes some bytes. */
    public boolean isEmpty() {
        return offsets.count() == 0 && bytes == 0;
    }

    static Holding of(JsonFields json) {
        return new Holding(
                Origin.of(json),
                json.integer("partition"),
                Offsets.of(json.object("offsets")),
                json.number("bytes"),
                json.number("deletedMs"));
    }

    JsonObject toJson() {
        return origin.toJson()
                .put("partition", partition)
                .put("offsets", offsets.toJson())
                .put("bytes", bytes)
                .put("deletedMs", deletedMs);
    }
}
