package io.ottla.broker.coordinator.group.offset;

import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.RawTaggedField;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * The members that a group has lost at its committed offset in a partition. An OffsetFetch request for all offsets asks
 * for them with a tagged field, which Kafka ignores. In the answer, a partition's field holds an int32 and an int64.
 *
 * @param sinceMs the time of the third loss from the end. A younger record cannot have caused three losses
 */
public record Losses(int count, long sinceMs) {
    private static final int TAG = PrivateTags.LOSSES;

    private static final int BYTES = Integer.BYTES + Long.BYTES;

    /** The tagged fields of a request that asks for losses. */
    public static final List<RawTaggedField> WANTED = List.of(new RawTaggedField(TAG, new byte[0]));

    public static Optional<Losses> in(List<RawTaggedField> fields) {
        return fields.stream()
                .filter(field -> field.tag() == TAG && field.data().length == BYTES)
                .findFirst()
                .map(field -> ByteBuffer.wrap(field.data()))
                .map(bytes -> new Losses(bytes.getInt(), bytes.getLong()));
    }

    List<RawTaggedField> toFields() {
        return List.of(new RawTaggedField(
                TAG, ByteBuffer.allocate(BYTES).putInt(count).putLong(sinceMs).array()));
    }
}
