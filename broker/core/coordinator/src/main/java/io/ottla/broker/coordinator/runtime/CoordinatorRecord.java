package io.ottla.broker.coordinator.runtime;

import io.ottla.wire.io.ApiMessage;
import java.util.Optional;

/**
 * A decoded record of an internal topic, such as {@code __consumer_offsets}.
 *
 * @param value empty for a tombstone
 */
public record CoordinatorRecord(ApiMessage key, Optional<VersionedValue> value) {

    /** A value, and the version in which it is written. */
    public record VersionedValue(ApiMessage message, short version) {}

    public static CoordinatorRecord of(ApiMessage key, ApiMessage value, int version) {
        return new CoordinatorRecord(key, Optional.of(new VersionedValue(value, (short) version)));
    }

    public static CoordinatorRecord tombstone(ApiMessage key) {
        return new CoordinatorRecord(key, Optional.empty());
    }
}
