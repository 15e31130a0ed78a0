package io.ottla.controller.quorum;

import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.RawTaggedField;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * A tagged field of Vote, in which a candidate names its voters, each as an int32. Kafka and earlier releases ignore
 * it.
 */
final class VotersField {
    private static final int TAG = PrivateTags.VOTERS;

    private VotersField() {}

    static List<RawTaggedField> of(List<Integer> ids) {
        ByteBuffer bytes = ByteBuffer.allocate(ids.size() * Integer.BYTES);
        ids.forEach(bytes::putInt);
        return ids.isEmpty() ? List.of() : List.of(new RawTaggedField(TAG, bytes.array()));
    }

    static List<Integer> in(List<RawTaggedField> ofRequest) {
        List<Integer> ids = new ArrayList<>();
        for (RawTaggedField field : ofRequest) {
            ByteBuffer bytes = ByteBuffer.wrap(field.data());
            while (field.tag() == TAG && bytes.remaining() >= Integer.BYTES) {
                ids.add(bytes.getInt());
            }
        }
        return ids;
    }
}
