package io.ottla.formats.protobuf.payload;

import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.WireFormat;
import io.ottla.broker.text.json.CompactJson;
import io.ottla.formats.protobuf.model.Fields;
import io.ottla.formats.protobuf.model.Maps;
import io.ottla.formats.protobuf.model.Names;
import io.ottla.registry.format.Limits;
import io.ottla.registry.format.UndecodableException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Writes a message by Protobuf's mapping to JSON. It goes on where that mapping gives up:
 *
 * <ul>
 *   <li>An unknown field has its number as its name, and a list of numbers or of bytes in Base64.
 *   <li>An Any of an unknown type has its bytes as {@code value}.
 *   <li>A time outside of its range is written as its two fields.
 * </ul>
 */
final class JsonWriter {
    private final StringBuilder out = new StringBuilder();
    private final Layouts layouts;
    private int depth;

    private JsonWriter(Layouts layouts) {
        this.layouts = layouts;
    }

    static String write(Decoded message, Layouts layouts) throws UndecodableException {
        JsonWriter writer = new JsonWriter(layouts);
        writer.message(message);
        writer.makeRoom(0);
        return writer.out.toString();
    }

    private void message(Decoded message) throws UndecodableException {
        depth++;
        SortedMap<Integer, Occurrences> fields = message.fields();
        Optional<WellKnown> kind = WellKnown.of(message.type());
        if (kind.isEmpty() || !wellKnown(kind.get(), message.layout(), fields)) {
            out.append('{');
            members(fields);
            close('}');
        }
        depth--;
    }

    /** Each member and each item is followed by a comma, and this removes the last one. */
    private void close(char bracket) {
        if (out.charAt(out.length() - 1) == ',') {
            out.setLength(out.length() - 1);
        }
        out.append(bracket);
    }

    private void comma() throws UndecodableException {
        makeRoom(0);
        out.append(',');
    }

    private void members(SortedMap<Integer, Occurrences> fields) throws UndecodableException {
        for (Map.Entry<Integer, Occurrences> member : fields.entrySet()) {
            Optional<FieldDescriptor> field = member.getValue().field();
            name(field.map(Fields::nameInJson).orElse(member.getKey().toString()));
            if (field.isPresent()) {
                field(field.get(), member.getValue());
            } else {
                unknown(member.getValue());
            }
            comma();
        }
    }

    private void field(FieldDescriptor field, Occurrences values) throws UndecodableException {
        if (Maps.isMap(field)) {
            map(values);
        } else if (field.isRepeated()) {
            out.append('[');
            values.forEach(value -> {
                value(field, value);
                comma();
            });
            close(']');
        } else {
            value(field, values.single());
        }
    }

    private void unknown(Occurrences values) throws UndecodableException {
        out.append('[');
        values.forEachCell(cell -> {
            if (cell.wireType() == WireFormat.WIRETYPE_LENGTH_DELIMITED
                    || cell.wireType() == WireFormat.WIRETYPE_START_GROUP) {
                base64(cell);
            } else {
                out.append(cell.bits());
            }
            comma();
        });
        close(']');
    }

    /** Of two entries with the same key, the last counts. */
    private void map(Occurrences values) throws UndecodableException {
        Map<String, Decoded> entries = new LinkedHashMap<>();
        values.forEach(value -> {
            Decoded entry = (Decoded) value;
            FieldDescriptor key = entry.layout().slot(Maps.KEY).field;
            entries.put(plain(key, cell(entry.fields(), Maps.KEY)), entry);
            makeRoom(5L * entries.size());
        });
        out.append('{');
        for (Map.Entry<String, Decoded> entry : entries.entrySet()) {
            name(entry.getKey());
            depth++;
            fieldOrDefault(
                    entry.getValue().layout().slot(Maps.VALUE), entry.getValue().fields());
            depth--;
            comma();
        }
        close('}');
    }

    private void fieldOrDefault(Layout.Slot slot, SortedMap<Integer, Occurrences> fields) throws UndecodableException {
        Occurrences values = fields.get(slot.field.getNumber());
        if (values != null) {
            field(slot.field, values);
        } else if (slot.field.isRepeated()) {
            out.append(Maps.isMap(slot.field) ? "{}" : "[]");
        } else {
            value(slot.field, slot.isMessage ? Decoded.of(slot.inner(), Cell.ZERO) : Cell.ZERO);
        }
    }

    private void value(FieldDescriptor field, Datum value) throws UndecodableException {
        switch (field.getJavaType()) {
            case MESSAGE -> message((Decoded) value);
            case INT, BOOLEAN -> out.append(plain(field, (Cell) value));
            case LONG, STRING -> string(plain(field, (Cell) value));
            case FLOAT, DOUBLE -> real(((Cell) value).real(field.getType()));
            case BYTE_STRING -> base64((Cell) value);
            case ENUM -> enumValue(field.getEnumType(), (Cell) value);
        }
    }

    /** Returns a value of a type that can be a map's key. */
    private String plain(FieldDescriptor field, Cell cell) throws UndecodableException {
        if (field.getType() == FieldDescriptor.Type.STRING) {
            return text(cell);
        }
        return field.getType() == FieldDescriptor.Type.BOOL
                ? Boolean.toString(cell.bits() != 0)
                : cell.integer(field.getType());
    }

    private String text(Cell cell) throws UndecodableException {
        makeRoom(cell.length() / 3);
        return new String(cell.bytes(), StandardCharsets.UTF_8);
    }

    private void real(Number number) throws UndecodableException {
        if (Double.isFinite(number.doubleValue())) {
            out.append(number);
        } else {
            string(number.toString());
        }
    }

    private void enumValue(EnumDescriptor type, Cell cell) throws UndecodableException {
        Optional<String> name = cell.nameIn(type);
        if (type.getFullName().equals("google.protobuf.NullValue")) {
            out.append("null");
        } else if (name.isPresent()) {
            string(name.get());
        } else {
            out.append((int) cell.bits());
        }
    }

    /** Returns false, and writes nothing, if the message has no form of its own. */
    private boolean wellKnown(WellKnown kind, Layout layout, SortedMap<Integer, Occurrences> fields)
            throws UndecodableException {
        if (fields.values().stream().anyMatch(values -> values.field().isEmpty())) {
            return false;
        }
        switch (kind) {
            case TIMESTAMP, DURATION -> {
                long seconds = cell(fields, 1).bits();
                int nanos = (int) cell(fields, 2).bits();
                Optional<String> time = kind == WellKnown.TIMESTAMP
                        ? WellKnown.timestamp(seconds, nanos)
                        : WellKnown.duration(seconds, nanos);
                time.ifPresent(text -> out.append('"').append(text).append('"'));
                return time.isPresent();
            }
            case STRUCT, WRAPPER -> fieldOrDefault(layout.slot(fields.isEmpty() ? 1 : fields.firstKey()), fields);
            case FIELD_MASK -> fieldMask(fields);
            case ANY -> any(fields);
        }
        return true;
    }

    private void fieldMask(SortedMap<Integer, Occurrences> fields) throws UndecodableException {
        StringBuilder paths = new StringBuilder();
        for (Occurrences values : fields.values()) {
            values.forEachCell(path ->
                    makeRoom(paths.append(',').append(Names.inJson(text(path))).length()));
        }
        string(paths.substring(Math.min(1, paths.length())));
    }

    private void any(SortedMap<Integer, Occurrences> fields) throws UndecodableException {
        out.append('{');
        if (!fields.isEmpty()) {
            String address = text(cell(fields, 1));
            Cell content = cell(fields, 2);
            name("@type");
            string(address);
            comma();
            Optional<Layout> layout = layouts.named(address.substring(address.lastIndexOf('/') + 1))
                    .filter(found -> fits(found, content));
            if (layout.isEmpty()) {
                name("value");
                base64(content);
            } else if (WellKnown.of(layout.get().type()).isPresent()) {
                name("value");
                message(Decoded.of(layout.get(), content));
            } else {
                depth++;
                members(Decoded.of(layout.get(), content).fields());
                depth--;
            }
        }
        close('}');
    }

    private boolean fits(Layout layout, Cell content) {
        try {
            Checker.ofRecord(content.content()).check(layout, depth + 1);
            return true;
        } catch (UndecodableException misfit) {
            return false;
        }
    }

    private static Cell cell(SortedMap<Integer, Occurrences> fields, int number) throws UndecodableException {
        return fields.containsKey(number) ? (Cell) fields.get(number).single() : Cell.ZERO;
    }

    private void name(String name) throws UndecodableException {
        string(name);
        out.append(':');
    }

    private void base64(Cell cell) throws UndecodableException {
        makeRoom(cell.length());
        out.append('"').append(Base64.getEncoder().encodeToString(cell.bytes())).append('"');
    }

    private void string(String text) throws UndecodableException {
        makeRoom(text.length());
        out.append(CompactJson.of(text));
    }

    private void makeRoom(long characters) throws UndecodableException {
        if (out.length() + characters > Limits.JSON_LENGTH_MAX) {
            throw new UndecodableException("it has more than " + Limits.JSON_LENGTH_MAX + " characters as JSON");
        }
    }
}
