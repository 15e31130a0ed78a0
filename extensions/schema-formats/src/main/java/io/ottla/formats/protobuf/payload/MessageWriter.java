package io.ottla.formats.protobuf.payload;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.WireFormat;
import io.ottla.formats.encode.Given;
import io.ottla.formats.encode.Whole;
import io.ottla.formats.json.text.Printing;
import io.ottla.formats.protobuf.model.Fields;
import io.ottla.formats.protobuf.model.Maps;
import io.ottla.formats.protobuf.model.Names;
import io.ottla.formats.protobuf.model.WireWriter;
import io.ottla.registry.format.UnencodableException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes one record by Protobuf's mapping from JSON, the reverse of {@link JsonWriter}. Like generated code, it orders
 * fields by number and leaves out implicit defaults, so that a key gets the bytes that other producers give it.
 *
 * <p>It refuses an unknown field, also by its number, since the JSON lacks the wire type.
 */
final class MessageWriter {
    private static final String TYPE_OF_ANY = "@type";
    private static final Set<String> HOLD_NULL = Set.of("google.protobuf.Value", "google.protobuf.NullValue");

    private final Layouts layouts;
    private final Map<Layout, Map<String, FieldDescriptor>> fieldsByName = new HashMap<>();

    MessageWriter(Layouts layouts) {
        this.layouts = layouts;
    }

    ByteString message(Layout layout, Given given) throws UnencodableException {
        Optional<WellKnown> kind = WellKnown.of(layout.type());
        if (kind.isEmpty()) {
            return fields(layout, members(layout, given));
        }
        boolean hasFields = given.json().isObject();
        return switch (kind.get()) {
            case ANY -> any(given);
            case STRUCT -> fields(layout, WellKnownInput.struct(layout.type(), given));
            case WRAPPER -> fields(layout, hasFields ? members(layout, given) : Map.of(1, given));
            case TIMESTAMP -> fields(layout, hasFields ? members(layout, given) : WellKnownInput.timestamp(given));
            case DURATION -> fields(layout, hasFields ? members(layout, given) : WellKnownInput.duration(given));
            case FIELD_MASK -> fields(layout, hasFields ? members(layout, given) : WellKnownInput.fieldMask(given));
        };
    }

    /** Returns the values of an object by the numbers of their fields. Null stands for a missing field. */
    private Map<Integer, Given> members(Layout layout, Given given) throws UnencodableException {
        Map<Integer, Given> values = new HashMap<>();
        Map<OneofDescriptor, String> chosen = new HashMap<>();
        for (String name : given.names()) {
            Given member = given.member(name);
            FieldDescriptor field =
                    fieldsByName.computeIfAbsent(layout, MessageWriter::byName).get(name);
            if (field == null) {
                throw member.isNoFieldOf(
                        layout.type().getName(),
                        layout.type().getFields().stream().map(Fields::nameInJson));
            }
            if (member.json().isNull() && (field.isRepeated() || !holdsNull(field))) {
                continue;
            }
            if (values.put(field.getNumber(), member) != null) {
                throw member.refusal("is given twice, by both of its names");
            }
            OneofDescriptor oneof = field.getContainingOneof();
            String rival = oneof == null ? null : chosen.put(oneof, name);
            if (rival != null) {
                throw member.refusal("does not go with " + Printing.quoted(rival) + ", since both are in the oneof "
                        + oneof.getName());
            }
        }
        for (FieldDescriptor field : layout.required()) {
            if (!values.containsKey(field.getNumber())) {
                throw given.member(field.getJsonName()).refusal("is missing, but is required");
            }
        }
        return values;
    }

    /** A field goes by its name in JSON, or else by its own. */
    private static Map<String, FieldDescriptor> byName(Layout layout) {
        Map<String, FieldDescriptor> fields = new HashMap<>();
        layout.type().getFields().forEach(field -> fields.put(field.getName(), field));
        layout.slots().forEach(slot -> fields.put(Fields.nameInJson(slot.field), slot.field));
        return fields;
    }

    private static boolean holdsNull(FieldDescriptor field) {
        return HOLD_NULL.contains(Names.ofType(field));
    }

    private ByteString fields(Layout layout, Map<Integer, Given> values) throws UnencodableException {
        WireWriter out = new WireWriter();
        boolean isEntry = Maps.isEntry(layout.type());
        for (Map.Entry<Integer, Given> value : new TreeMap<>(values).entrySet()) {
            Layout.Slot slot = layout.slot(value.getKey());
            if (Maps.isMap(slot.field)) {
                map(slot, value.getValue(), out);
            } else if (slot.field.isRepeated()) {
                list(slot, value.getValue().items(), out);
            } else {
                single(slot, value.getValue(), isEntry || slot.field.hasPresence(), out);
            }
        }
        return out.bytes();
    }

    private void map(Layout.Slot slot, Given given, WireWriter out) throws UnencodableException {
        boolean hasBoolKeys = slot.inner().slot(Maps.KEY).field.getType() == FieldDescriptor.Type.BOOL;
        for (String name : given.names()) {
            Given value = given.member(name);
            Given key = hasBoolKeys && name.matches("true|false")
                    ? value.replacedBy(BooleanNode.valueOf(name.equals("true")))
                    : value.key();
            out.message(slot.field, fields(slot.inner(), Map.of(Maps.KEY, key, Maps.VALUE, value)));
        }
    }

    private void list(Layout.Slot slot, List<Given> items, WireWriter out) throws UnencodableException {
        if (slot.field.isPacked() && !items.isEmpty()) {
            WireWriter packed = new WireWriter();
            for (Given item : items) {
                packed.withoutTag(slot.field, bits(slot.field, item));
            }
            out.delimited(slot.field.getNumber(), packed.bytes());
        } else {
            for (Given item : items) {
                single(slot, item, true, out);
            }
        }
    }

    private void single(Layout.Slot slot, Given given, boolean keepsZero, WireWriter out) throws UnencodableException {
        FieldDescriptor field = slot.field;
        if (slot.isMessage) {
            out.message(field, message(slot.inner(), given));
        } else if (slot.wireType == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
            byte[] bytes = field.getType() == FieldDescriptor.Type.STRING ? given.utf8() : given.base64();
            if (keepsZero || bytes.length > 0) {
                out.delimited(field.getNumber(), ByteString.copyFrom(bytes));
            }
        } else {
            long bits = bits(field, given);
            if (keepsZero || bits != 0) {
                out.number(field, bits);
            }
        }
    }

    private static long bits(FieldDescriptor field, Given given) throws UnencodableException {
        return switch (field.getType()) {
            case INT32, SINT32, SFIXED32 -> Whole.INT32.of(given);
            case INT64, SINT64, SFIXED64 -> Whole.INT64.of(given);
            case UINT32, FIXED32 -> Whole.UINT32.of(given);
            case UINT64, FIXED64 -> Whole.UINT64.of(given);
            case FLOAT -> given.floatBits();
            case DOUBLE -> given.doubleBits();
            case BOOL -> given.bool() ? 1 : 0;
            case ENUM -> given.json().isNull() && holdsNull(field) ? 0 : enumNumber(field.getEnumType(), given);
            case STRING, BYTES, MESSAGE, GROUP -> throw new IllegalArgumentException(field + " is no number");
        };
    }

    private static long enumNumber(EnumDescriptor type, Given given) throws UnencodableException {
        if (given.json().isNumber()) {
            return Whole.INT32.of(given);
        }
        EnumValueDescriptor value =
                given.json().isString() ? type.findValueByName(given.json().stringValue()) : null;
        if (value == null) {
            throw given.mustBe(
                    "one of " + Given.listed(type.getValues().stream().map(EnumValueDescriptor::getName)));
        }
        return value.getNumber();
    }

    private ByteString any(Given given) throws UnencodableException {
        given.require(given.json().isObject(), "an object with \"@type\"");
        WireWriter out = new WireWriter();
        if (!given.json().isEmpty()) {
            ByteString address = ByteString.copyFrom(given.member(TYPE_OF_ANY).utf8());
            ObjectNode rest = JsonNodeFactory.instance.objectNode().setAll((ObjectNode) given.json());
            rest.remove(TYPE_OF_ANY);
            ByteString content = contentOfAny(address.toStringUtf8(), given.replacedBy(rest));
            out.delimited(1, address);
            if (!content.isEmpty()) {
                out.delimited(2, content);
            }
        }
        return out.bytes();
    }

    private ByteString contentOfAny(String address, Given rest) throws UnencodableException {
        Optional<Layout> layout = layouts.named(address.substring(address.lastIndexOf('/') + 1));
        if (layout.isPresent() && WellKnown.of(layout.get().type()).isEmpty()) {
            return message(layout.get(), rest);
        }
        if (rest.json().size() != 1 || !rest.json().has("value")) {
            throw rest.refusal("has the type " + Printing.quoted(address)
                    + (layout.isPresent()
                            ? ", whose only field is \"value\""
                            : ", which the schema lacks; give its bytes in Base64 as \"value\""));
        }
        Given value = rest.member("value");
        return layout.isPresent() ? message(layout.get(), value) : ByteString.copyFrom(value.base64());
    }
}
