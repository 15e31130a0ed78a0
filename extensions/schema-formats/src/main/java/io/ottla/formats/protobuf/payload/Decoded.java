package io.ottla.formats.protobuf.payload;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import io.ottla.formats.protobuf.model.Maps;
import io.ottla.registry.format.UndecodableException;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** A message whose bytes were checked. It is decoded one level at a time, when its fields are asked for. */
public final class Decoded implements Datum {
    private final Layout layout;
    private final Parts parts;

    /** The bytes of a message. A field that occurs several times without being repeated has several parts. */
    interface Parts {
        void forEach(Occurrences.Action<Cell> action) throws UndecodableException;
    }

    Decoded(Layout layout, Parts parts) {
        this.layout = layout;
        this.parts = parts;
    }

    static Decoded of(Layout layout, Cell bytes) {
        return new Decoded(layout, action -> action.accept(bytes));
    }

    public Descriptor type() {
        return layout.type();
    }

    Layout layout() {
        return layout;
    }

    /** Returns the fields by number, as a reader sees them: of a oneof the last, and without implicit defaults. */
    public SortedMap<Integer, Occurrences> fields() throws UndecodableException {
        SortedMap<Integer, Occurrences> fields = new TreeMap<>();
        Map<OneofDescriptor, Integer> chosen = new HashMap<>();
        boolean isEntry = Maps.isEntry(layout.type());
        parts.forEach(part -> {
            Cursor in = part.content();
            while (!in.isAtEnd()) {
                int position = in.position();
                int tag = in.tag();
                int number = Cursor.numberOf(tag);
                Cell cell = in.cell(number, Cursor.wireTypeOf(tag));
                Layout.Slot slot = layout.slot(number);
                if (slot != null && slot.field.getContainingOneof() != null) {
                    Integer former = chosen.put(slot.field.getContainingOneof(), number);
                    if (former != null && former != number) {
                        fields.remove(former);
                    }
                }
                if (slot == null || !cell.isZero() || keepsZero(slot, cell, isEntry)) {
                    fields.computeIfAbsent(number, key -> new Occurrences(slot, part.source()))
                            .add(position);
                } else if (!slot.field.isRepeated()) {
                    fields.remove(number);
                }
            }
        });
        return fields;
    }

    private static boolean keepsZero(Layout.Slot slot, Cell cell, boolean isEntry) {
        return slot.field.isRepeated()
                ? cell.wireType() == slot.wireType
                : slot.isMessage || (slot.field.hasPresence() && !isEntry);
    }
}
