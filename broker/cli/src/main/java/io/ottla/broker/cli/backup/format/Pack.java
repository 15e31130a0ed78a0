package io.ottla.broker.cli.backup.format;

import io.ottla.broker.text.json.JsonFields;
import io.ottla.broker.text.json.JsonObject;
import java.util.List;
import java.util.function.Predicate;

/**
 * An object with batches. Partitions share it, since a request or an fsync for each of them would take too long.
 *
 * @param extents in the order of their positions
 */
public record Pack(String key, int bytes, List<Extent> extents) {
    /** The same object, for a reader of some of its extents. */
    public Pack only(Predicate<Extent> isWanted) {
        return new Pack(key, bytes, extents.stream().filter(isWanted).toList());
    }

    public long bytesOfExtents() {
        return extents.stream().mapToLong(Extent::bytes).sum();
    }

    JsonObject toJson() {
        return new JsonObject().put("key", key).put("bytes", bytes).put("extents", extents, Extent::toJson);
    }

    static Pack of(JsonFields json) {
        return new Pack(json.text("key"), json.integer("bytes"), JsonLines.list(json, "extents", Extent::of));
    }
}
