package io.ottla.broker.coordinator.share;

import io.ottla.broker.data.share.state.ShareStates;
import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.RawTaggedField;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * The one number that Ottla adds to Kafka's records and messages about states: the log epoch of a state, or the kind of a
 * write. It is a tagged field, which Kafka ignores. A missing field stands for {@link ShareStates#UNKNOWN}.
 */
public final class OwnField {
    private static final int TAG = PrivateTags.SHARE_STATE;

    private OwnField() {}

    public static List<RawTaggedField> of(int value) {
        return value == ShareStates.UNKNOWN
                ? List.of()
                : List.of(new RawTaggedField(
                        TAG, ByteBuffer.allocate(Integer.BYTES).putInt(value).array()));
    }

    public static int in(List<RawTaggedField> fields) {
        for (RawTaggedField field : fields) {
            if (field.tag() == TAG && field.data().length == Integer.BYTES) {
                return ByteBuffer.wrap(field.data()).getInt();
            }
        }
        return ShareStates.UNKNOWN;
    }
}
