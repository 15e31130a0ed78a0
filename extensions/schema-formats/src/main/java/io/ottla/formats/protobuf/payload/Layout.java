package io.ottla.formats.protobuf.payload;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.ottla.formats.protobuf.model.Fields;
import io.ottla.formats.protobuf.model.Maps;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** The fields and the known extensions of a message, arranged for the search by number. */
final class Layout {
    /** The array covers the usual numbers, and stays small if a few are large. */
    private static final int SLOTS_A_FIELD = 4;

    private static final int SLOTS_MIN = 16;

    private final Descriptor type;
    private final Slot[] low;
    private final Map<Integer, Slot> high = new HashMap<>();
    private final List<FieldDescriptor> required = new ArrayList<>();

    /** The facts about a field that each of its values needs. */
    static final class Slot {
        final FieldDescriptor field;
        final int wireType;
        final boolean isPackable;
        final boolean isMessage;
        final boolean needsUtf8;

        /** The place among the required fields; -1 for another field. */
        final int requiredIndex;

        private final Layouts layouts;

        /** Threads may race to set it. They set the same layout, whose fields are final. */
        private Layout inner;

        private Slot(FieldDescriptor field, int requiredIndex, Layouts layouts) {
            this.field = field;
            this.requiredIndex = requiredIndex;
            this.layouts = layouts;
            wireType = field.getLiteType().getWireType();
            isPackable = field.isPackable();
            isMessage = Fields.isMessage(field);
            needsUtf8 = field.getType() == FieldDescriptor.Type.STRING
                    && (Fields.isOfEdition(field)
                            ? field.needsUtf8Check()
                            : Fields.isProto3(field.getFile()) || Maps.isEntry(field.getContainingType()));
        }

        Layout inner() {
            Layout layout = inner;
            if (layout == null) {
                layout = layouts.of(field.getMessageType());
                inner = layout;
            }
            return layout;
        }
    }

    Layout(Descriptor type, Collection<FieldDescriptor> extensions, Layouts layouts) {
        this.type = type;
        low = new Slot[SLOTS_MIN + SLOTS_A_FIELD * type.getFields().size()];
        extensions.forEach(extension -> put(new Slot(extension, -1, layouts)));
        for (FieldDescriptor field : type.getFields()) {
            put(new Slot(field, field.isRequired() ? required.size() : -1, layouts));
            if (field.isRequired()) {
                required.add(field);
            }
        }
    }

    private void put(Slot slot) {
        if (slot.field.getNumber() < low.length) {
            low[slot.field.getNumber()] = slot;
        } else {
            high.put(slot.field.getNumber(), slot);
        }
    }

    Descriptor type() {
        return type;
    }

    /** Returns null for an unknown number. */
    Slot slot(int number) {
        return number < low.length ? low[number] : high.get(number);
    }

    List<FieldDescriptor> required() {
        return required;
    }

    /** The fields and the known extensions. */
    Stream<Slot> slots() {
        return Stream.concat(Stream.of(low).filter(Objects::nonNull), high.values().stream());
    }
}
