package io.ottla.broker.control.link;

import io.ottla.controller.decide.partition.AssignReplicasToDirs.Assignment;
import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.RawTaggedField;
import java.nio.ByteBuffer;
import java.util.List;

/** The tagged field with {@link Assignment#partitionEpoch}, an int32. Kafka and older releases ignore it. */
public final class AsideEpochField {
    private AsideEpochField() {}

    static List<RawTaggedField> of(int partitionEpoch) {
        byte[] bytes = ByteBuffer.allocate(Integer.BYTES).putInt(partitionEpoch).array();
        return partitionEpoch == Assignment.ANY_EPOCH
                ? List.of()
                : List.of(new RawTaggedField(PrivateTags.ASIDE_EPOCH, bytes));
    }

    /** A field of another length counts as absent. */
    public static int in(List<RawTaggedField> fields) {
        for (RawTaggedField field : fields) {
            if (field.tag() == PrivateTags.ASIDE_EPOCH && field.data().length == Integer.BYTES) {
                return ByteBuffer.wrap(field.data()).getInt();
            }
        }
        return Assignment.ANY_EPOCH;
    }
}
