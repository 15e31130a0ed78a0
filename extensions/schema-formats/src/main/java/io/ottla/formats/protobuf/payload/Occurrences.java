package io.ottla.formats.protobuf.payload;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.ottla.registry.format.UndecodableException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/** The places of one field in a message. */
public final class Occurrences {
    /** Null for an unknown field. */
    private final Layout.Slot slot;

    private final ByteBuffer source;
    private int[] positions = new int[1];
    private int count;

    /** Takes the values one by one. */
    public interface Action<T> {
        void accept(T value) throws UndecodableException;
    }

    Occurrences(Layout.Slot slot, ByteBuffer source) {
        this.slot = slot;
        this.source = source;
    }

    void add(int position) {
        if (count == positions.length) {
            positions = Arrays.copyOf(positions, 2 * count);
        }
        positions[count++] = position;
    }

    public Optional<FieldDescriptor> field() {
        return Optional.ofNullable(slot).map(known -> known.field);
    }

    /** Returns the value of a field that is not repeated: the last scalar, or all parts of a message. */
    public Datum single() throws UndecodableException {
        return slot.isMessage ? new Decoded(slot.inner(), this::forEachCell) : cell(count - 1);
    }

    /** Passes the values of a repeated field. */
    public void forEach(Action<Datum> action) throws UndecodableException {
        forEachCell(cell -> {
            if (slot.isMessage) {
                action.accept(Decoded.of(slot.inner(), cell));
            } else if (cell.wireType() == slot.wireType) {
                action.accept(cell);
            } else {
                for (Cursor packed = cell.content(); !packed.isAtEnd(); ) {
                    action.accept(packed.cell(slot.field.getNumber(), slot.wireType));
                }
            }
        });
    }

    void forEachCell(Action<Cell> action) throws UndecodableException {
        for (int index = 0; index < count; index++) {
            action.accept(cell(index));
        }
    }

    private Cell cell(int index) throws UndecodableException {
        Cursor in = new Cursor(source, positions[index], source.limit());
        int tag = in.tag();
        return in.cell(Cursor.numberOf(tag), Cursor.wireTypeOf(tag));
    }
}
