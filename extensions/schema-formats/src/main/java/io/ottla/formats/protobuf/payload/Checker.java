package io.ottla.formats.protobuf.payload;

import com.google.protobuf.WireFormat;
import io.ottla.formats.protobuf.model.Names;
import io.ottla.registry.format.UndecodableException;
import java.util.BitSet;

/**
 * Checks the bytes of a message in one pass.
 *
 * <p>Unknown fields and unknown values of enums pass, as they do in each reader. A known field with another wire type
 * fails, since a reader would lose its value without a sign. The content of an Any counts as bytes.
 */
final class Checker {
    private static final int NO_GROUP = 0;

    private final Cursor in;
    private final boolean checksValues;

    private Checker(Cursor in, boolean checksValues) {
        this.in = in;
        this.checksValues = checksValues;
    }

    /** Also demands the required fields, and UTF-8 where Java's runtime does: in proto3, in maps, and by features. */
    static Checker ofRecord(Cursor in) {
        return new Checker(in, true);
    }

    static Checker ofForm(Cursor in) {
        return new Checker(in, false);
    }

    void check(Layout layout, int depth) throws UndecodableException {
        message(layout, NO_GROUP, depth);
    }

    private void message(Layout layout, int group, int depth) throws UndecodableException {
        Cursor.checkDepth(depth);
        BitSet seen = checksValues && !layout.required().isEmpty() ? new BitSet() : null;
        while (group != NO_GROUP || !in.isAtEnd()) {
            int tag = in.tag();
            int number = Cursor.numberOf(tag);
            int wireType = Cursor.wireTypeOf(tag);
            if (number == group && wireType == WireFormat.WIRETYPE_END_GROUP) {
                break;
            }
            Layout.Slot slot = layout.slot(number);
            if (slot == null) {
                in.skip(number, wireType, depth);
            } else {
                field(slot, number, wireType, depth);
                if (seen != null && slot.requiredIndex >= 0) {
                    seen.set(slot.requiredIndex);
                }
            }
        }
        if (seen != null && seen.nextClearBit(0) < layout.required().size()) {
            throw new UndecodableException("it lacks the required field "
                    + layout.required().get(seen.nextClearBit(0)).getFullName());
        }
    }

    private void field(Layout.Slot slot, int number, int wireType, int depth) throws UndecodableException {
        if (wireType != slot.wireType) {
            packed(slot, number, wireType);
        } else if (wireType == WireFormat.WIRETYPE_START_GROUP) {
            message(slot.inner(), number, depth + 1);
        } else if (slot.isMessage) {
            int end = in.enter();
            message(slot.inner(), NO_GROUP, depth + 1);
            in.leave(end);
        } else if (slot.needsUtf8 && checksValues) {
            int end = in.enter();
            if (!in.readUtf8()) {
                throw new UndecodableException("its string " + slot.field.getFullName() + " is not UTF-8");
            }
            in.leave(end);
        } else {
            in.skip(number, wireType, depth);
        }
    }

    private void packed(Layout.Slot slot, int number, int wireType) throws UndecodableException {
        if (!slot.isPackable || wireType != WireFormat.WIRETYPE_LENGTH_DELIMITED) {
            throw new UndecodableException("its field " + slot.field.getFullName() + " has the wire type " + wireType
                    + ", but " + Names.ofType(slot.field) + " needs " + slot.wireType);
        }
        int end = in.enter();
        while (!in.isAtEnd()) {
            in.skip(number, slot.wireType, 0);
        }
        in.leave(end);
    }
}
