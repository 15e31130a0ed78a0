package io.ottla.broker.control.clock;

import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.RawTaggedField;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * The tagged field with which ApiVersions asks a node for its clock. It is empty in the request, and has the milliseconds
 * since the epoch in the response. One more byte follows if the broker doubts its clock after a long stop. Releases up to
 * 1.4.0 then see no time. Kafka ignores the field.
 */
public final class ClockField {
    private static final int TAG = PrivateTags.CLOCK;

    record Told(long timeMs, boolean isAfterStop) {}

    private ClockField() {}

    static List<RawTaggedField> question() {
        return List.of(new RawTaggedField(TAG, new byte[0]));
    }

    /** Returns the fields of the response to a request with these fields. */
    public static List<RawTaggedField> answerTo(List<RawTaggedField> request, long ownMs, boolean isAfterStop) {
        for (RawTaggedField field : request) {
            if (field.tag() == TAG) {
                ByteBuffer answer = ByteBuffer.allocate(Long.BYTES + (isAfterStop ? 1 : 0));
                return List.of(new RawTaggedField(TAG, answer.putLong(ownMs).array()));
            }
        }
        return List.of();
    }

    static Optional<Told> in(List<RawTaggedField> response) {
        return response.stream()
                .filter(field -> field.tag() == TAG && field.data().length >= Long.BYTES)
                .map(field -> new Told(ByteBuffer.wrap(field.data()).getLong(), field.data().length > Long.BYTES))
                .findFirst();
    }
}
