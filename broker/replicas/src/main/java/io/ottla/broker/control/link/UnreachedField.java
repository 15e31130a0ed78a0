package io.ottla.broker.control.link;

import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.RawTaggedField;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The tagged field in which a heartbeat names the brokers that its sender cannot reach. It is absent if there are none.
 * Kafka and older releases ignore it.
 *
 * <pre>
 *   for each broker:  │ id: int32 │ broker epoch: int64 │
 * </pre>
 */
public final class UnreachedField {
    private static final int TAG = PrivateTags.UNREACHED;

    private static final int ENTRY_BYTES = Integer.BYTES + Long.BYTES;

    private UnreachedField() {}

    static List<RawTaggedField> of(Map<Integer, Long> unreached) {
        if (unreached.isEmpty()) {
            return List.of();
        }
        ByteBuffer bytes = ByteBuffer.allocate(unreached.size() * ENTRY_BYTES);
        unreached.forEach((id, epoch) -> bytes.putInt(id).putLong(epoch));
        return List.of(new RawTaggedField(TAG, bytes.array()));
    }

    /** Returns the epochs of the brokers by their ids. A field of an impossible length counts as absent. */
    public static Map<Integer, Long> in(List<RawTaggedField> fields) {
        Map<Integer, Long> unreached = new TreeMap<>();
        for (RawTaggedField field : fields) {
            if (field.tag() == TAG && field.data().length % ENTRY_BYTES == 0) {
                for (ByteBuffer bytes = ByteBuffer.wrap(field.data()); bytes.hasRemaining(); ) {
                    unreached.put(bytes.getInt(), bytes.getLong());
                }
            }
        }
        return unreached;
    }
}
