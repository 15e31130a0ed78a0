package io.ottla.broker.bin.field;

import io.ottla.broker.text.json.JsonFields;
import io.ottla.broker.text.json.JsonObject;

/**
 * A {@link Holding} after a look at its files.
 *
 * @param lastEpoch the leader epoch of the last batch; -1 if it is unknown
 * @param isDamaged true if the log is known to lack records between its start and its end
 */
public record Copy(PartitionFacts partition, Offsets offsets, int lastEpoch, boolean isDamaged) {

    static Copy of(JsonFields json) {
        return new Copy(
                PartitionFacts.of(json.object("partition")),
                Offsets.of(json.object("offsets")),
                json.integer("lastEpoch"),
                json.get("isDamaged", Boolean.class));
    }

    JsonObject toJson() {
        return new JsonObject()
                .put("partition", partition.toJson())
                .put("offsets", offsets.toJson())
                .put("lastEpoch", lastEpoch)
                .put("isDamaged", isDamaged);
    }
}
