package io.ottla.broker.control.clock;

import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.RawTaggedField;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.OptionalLong;

/**
 * The tagged field with which ApiVersions asks a node for its clock. It is empty in the request, and has the milliseconds
 * since the epoch in the response. Kafka and older releases ignore it.
 */
public final class ClockField {
    private static final int TAG = PrivateTags.CLOCK;

    private ClockField() {}

    static List<RawTaggedField> question() {
        return List.of(new RawTaggedField(TAG, new byte[0]));
    }

    /** Returns the fields of the response to a request with these fields. */
    public static List<RawTaggedField> answerTo(List<RawTaggedField> request, long ownMs) {
        for (RawTaggedField field : request) {
            if (field.tag() == TAG) {
                return List.of(new RawTaggedField(
                        TAG, ByteBuffer.allocate(Long.BYTES).putLong(ownMs).array()));
            }
        }
        return List.of();
    }

    static OptionalLong timeIn(List<RawTaggedField> response) {
        return response.stream()
                .filter(field -> field.tag() == TAG && field.data().length == Long.BYTES)
                .mapToLong(field -> ByteBuffer.wrap(field.data()).getLong())
                .findFirst();
    }
}
