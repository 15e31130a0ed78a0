package io.ottla.controller.image;

import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.RawTaggedField;
import java.util.List;
import java.util.stream.Stream;

/**
 * The controller's request to a leader that is about to lose the lead, although nothing has failed.
 *
 * <ol>
 *   <li>The controller writes the request into a change of the partition.
 *   <li>The leader pauses its appends, waits until its records are committed, and reports its log.
 *   <li>The controller elects when it gets that report, or after a few seconds without news from the leader.
 * </ol>
 *
 * A request holds for one partition epoch. So any change by a controller that knows no hand-overs ends it.
 */
public enum HandOver {
    NONE,
    /** The preferred leader is to be elected, or the leader's broker stops. */
    NEXT_LEADER,
    /** A reassignment is ready to remove the leader's replica. */
    END_OF_MOVE;

    /** The index is the stored code. */
    private static final List<HandOver> CODES = List.of(NONE, NEXT_LEADER, END_OF_MOVE);

    /** Returns the tagged fields of a record, with this request. */
    public List<RawTaggedField> addTo(List<RawTaggedField> fields) {
        if (this == NONE) {
            return fields;
        }
        RawTaggedField own = new RawTaggedField(PrivateTags.HAND_OVER, new byte[] {(byte) CODES.indexOf(this)});
        return Stream.concat(fields.stream(), Stream.of(own)).toList();
    }

    /** Undoes {@link #addTo}. An unknown request counts as none. */
    public static HandOver in(List<RawTaggedField> fields) {
        for (RawTaggedField field : fields) {
            if (field.tag() == PrivateTags.HAND_OVER && field.data().length == 1) {
                int code = Byte.toUnsignedInt(field.data()[0]);
                return code < CODES.size() ? CODES.get(code) : NONE;
            }
        }
        return NONE;
    }
}
