package io.ottla.broker.control.reach;

import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.RawTaggedField;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * The tagged field that makes an ApiVersions request and its response larger than any packet. The response repeats the
 * field of the request. Kafka and older releases ignore it, so only the way to them is tried.
 */
public final class PaddingField {
    /** More than a jumbo frame, and less than the first window of a TCP connection. */
    static final int BYTES = 10_000;

    private static final int TAG = PrivateTags.PADDING;

    private PaddingField() {}

    /** The bytes are random, since a tunnel may compress its packets. */
    static List<RawTaggedField> question() {
        byte[] bytes = new byte[BYTES];
        new SplittableRandom(0).nextBytes(bytes);
        return List.of(new RawTaggedField(TAG, bytes));
    }

    /** Adds the answer to the fields of a response, whose tags are all lower. */
    public static List<RawTaggedField> answer(List<RawTaggedField> request, List<RawTaggedField> response) {
        for (RawTaggedField field : request) {
            if (field.tag() == TAG && field.data().length <= BYTES) {
                return Stream.concat(response.stream(), Stream.of(field)).toList();
            }
        }
        return response;
    }
}
