package io.ottla.broker.bin.undelete;

import io.ottla.broker.bin.field.Origin;
import io.ottla.broker.text.json.JsonObject;

/**
 * All that the brokers' bins have of one {@link Origin}.
 *
 * @param records by the offsets, so too high after a compaction, or with transactions
 * @param bytes on all brokers together
 * @param expiresMs the time at which the first of the records leave a bin, unless their room is needed sooner
 */
public record Entry(Origin origin, long records, long bytes, long deletedMs, long expiresMs) {

    public JsonObject toJson() {
        return origin.toJson()
                .put("recordCount", records)
                .put("bytes", bytes)
                .put("deletedMs", deletedMs)
                .put("expiresMs", expiresMs);
    }
}
