package io.ottla.broker.control.link;

import io.ottla.controller.decide.partition.AssignReplicasToDirs.Assignment;
import io.ottla.controller.image.ReplicaList;
import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.RawTaggedField;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The tagged fields of a replica that steps aside: {@link Assignment#partitionEpoch} as an int32, and {@link
 * Assignment#successors} as one int32 each. Kafka ignores both, and releases up to 1.4.0 ignore the successors.
 */
public final class AsideFields {
    private AsideFields() {}

    static List<RawTaggedField> of(Assignment assignment) {
        List<RawTaggedField> fields = new ArrayList<>();
        if (assignment.partitionEpoch() != Assignment.ANY_EPOCH) {
            fields.add(fieldOf(PrivateTags.ASIDE_EPOCH, List.of(assignment.partitionEpoch())));
        }
        if (!assignment.successors().isEmpty()) {
            fields.add(fieldOf(PrivateTags.SUCCESSORS, assignment.successors().toList()));
        }
        return fields;
    }

    public static int epochIn(List<RawTaggedField> fields) {
        int[] numbers = numbersIn(fields, PrivateTags.ASIDE_EPOCH);
        return numbers.length == 1 ? numbers[0] : Assignment.ANY_EPOCH;
    }

    public static ReplicaList successorsIn(List<RawTaggedField> fields) {
        return ReplicaList.of(numbersIn(fields, PrivateTags.SUCCESSORS));
    }

    private static RawTaggedField fieldOf(int tag, List<Integer> numbers) {
        ByteBuffer out = ByteBuffer.allocate(numbers.size() * Integer.BYTES);
        numbers.forEach(out::putInt);
        return new RawTaggedField(tag, out.array());
    }

    /** A field of an impossible length counts as absent. */
    private static int[] numbersIn(List<RawTaggedField> fields, int tag) {
        for (RawTaggedField field : fields) {
            if (field.tag() == tag && field.data().length % Integer.BYTES == 0) {
                int[] numbers = new int[field.data().length / Integer.BYTES];
                ByteBuffer.wrap(field.data()).asIntBuffer().get(numbers);
                return numbers;
            }
        }
        return new int[0];
    }
}
