package io.ottla.formats.protobuf.print;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.FeatureSet;
import com.google.protobuf.DescriptorProtos.FieldOptions;
import com.google.protobuf.DescriptorProtos.FileOptions;
import com.google.protobuf.DescriptorProtos.UninterpretedOption;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.ottla.formats.protobuf.model.Fields;
import io.ottla.formats.protobuf.model.Literals;
import io.ottla.formats.protobuf.model.Maps;
import io.ottla.formats.protobuf.model.Names;
import io.ottla.formats.protobuf.model.Symbols;
import io.ottla.formats.protobuf.payload.Cell;
import io.ottla.formats.protobuf.payload.Datum;
import io.ottla.formats.protobuf.payload.Decoded;
import io.ottla.formats.protobuf.payload.Layouts;
import io.ottla.formats.protobuf.payload.Occurrences;
import io.ottla.formats.protobuf.payload.Payloads;
import io.ottla.registry.format.InvalidSchemaException;
import io.ottla.registry.format.Limits;
import io.ottla.registry.format.TooLargeException;
import io.ottla.registry.format.UndecodableException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Prints options from their bytes, by number. It leaves out what protoc's descriptors lack, the options for the source
 * alone, and what has no name, the numbers without a definition.
 */
final class OptionPrinter {
    private final Layouts layouts;
    private final Spelling spelling;
    private final Style style;

    /** One byte can stand for a long name. */
    private long charactersLeft = Limits.SOURCE_LENGTH_MAX;

    OptionPrinter(Symbols symbols, Spelling spelling, Style style) {
        layouts = new Layouts(symbols);
        this.spelling = spelling;
        this.style = style;
    }

    /** Returns each option as {@code name = value}. Those that are still text come last. */
    List<String> assignments(Message options, String scope) throws InvalidSchemaException {
        List<String> assignments = new ArrayList<>();
        if (options.getSerializedSize() == 0) {
            return assignments;
        }
        List<String> written = new ArrayList<>();
        try {
            for (Occurrences values : kept(Payloads.decodeOptions(options, layouts))) {
                FieldDescriptor field = values.field().orElseThrow();
                if (field.getNumber() == FileOptions.UNINTERPRETED_OPTION_FIELD_NUMBER) {
                    values.forEach(carrier -> textOf((Decoded) carrier).ifPresent(written::add));
                } else {
                    String name =
                            field.isExtension() ? "(" + spelling.ofExtension(field, scope) + ")" : field.getName();
                    values(field, values).forEach(value -> assignments.add(counted(name) + " = " + value));
                }
            }
        } catch (UndecodableException invalid) {
            throw new InvalidSchemaException("an option does not fit its definition: " + invalid.getMessage());
        }
        assignments.addAll(style.arrange(written, Comparator.comparing(text -> text.split(" ", 2)[0])));
        return assignments;
    }

    /** An option that our parser has kept is the only kind without parts of a name. */
    private static Optional<String> textOf(Decoded carrier) throws UndecodableException {
        SortedMap<Integer, Occurrences> fields = carrier.fields();
        Occurrences text = fields.get(UninterpretedOption.AGGREGATE_VALUE_FIELD_NUMBER);
        return text == null || fields.containsKey(UninterpretedOption.NAME_FIELD_NUMBER)
                ? Optional.empty()
                : Optional.of(new String(((Cell) text.single()).bytes(), StandardCharsets.UTF_8));
    }

    private static List<Occurrences> kept(Decoded message) throws UndecodableException {
        return message.fields().values().stream()
                .filter(values -> values.field().filter(OptionPrinter::isKept).isPresent())
                .toList();
    }

    /** A feature for the source stays, since protoc may refuse the text without it. */
    private static boolean isKept(FieldDescriptor field) {
        return field.getContainingType() == FeatureSet.getDescriptor()
                || field.toProto().getOptions().getRetention() != FieldOptions.OptionRetention.RETENTION_SOURCE;
    }

    private List<String> values(FieldDescriptor field, Occurrences values) throws UndecodableException {
        if (!field.isRepeated()) {
            return List.of(value(field, values.single()));
        }
        List<String> texts = new ArrayList<>();
        values.forEach(value -> texts.add(value(field, value)));
        return Maps.isMap(field) ? style.arrange(texts, Comparator.naturalOrder()) : texts;
    }

    private String value(FieldDescriptor field, Datum value) throws UndecodableException {
        if (!(value instanceof Cell cell)) {
            return aggregate((Decoded) value);
        }
        return counted(
                switch (field.getJavaType()) {
                    case INT, LONG -> cell.integer(field.getType());
                    case FLOAT, DOUBLE -> Literals.real(cell.real(field.getType()));
                    case BOOLEAN -> Boolean.toString(cell.bits() != 0);
                    case ENUM -> cell.nameIn(field.getEnumType()).orElse(Integer.toString((int) cell.bits()));
                    case STRING -> Literals.quotedText(ByteString.copyFrom(cell.bytes()));
                    case BYTE_STRING, MESSAGE -> Literals.quotedBytes(ByteString.copyFrom(cell.bytes()));
                });
    }

    private String aggregate(Decoded message) throws UndecodableException {
        if (Maps.isEntry(message.type())) {
            return "{ key: " + entryPart(message, Maps.KEY) + ", value: " + entryPart(message, Maps.VALUE) + " }";
        }
        List<String> fields = new ArrayList<>();
        for (Occurrences values : kept(message)) {
            FieldDescriptor field = values.field().orElseThrow();
            String joined = String.join(", ", values(field, values));
            fields.add(counted(nameOf(field)) + ": " + (field.isRepeated() ? "[" + joined + "]" : joined));
        }
        return fields.isEmpty() ? "{}" : "{ " + String.join(", ", fields) + " }";
    }

    /** An entry has both parts in the text, also where they are defaults. */
    private String entryPart(Decoded entry, int number) throws UndecodableException {
        FieldDescriptor field = entry.type().findFieldByNumber(number);
        Occurrences values = entry.fields().get(number);
        if (values == null) {
            return Fields.isMessage(field) ? "{}" : value(field, Cell.ZERO);
        }
        return value(field, values.single());
    }

    private String nameOf(FieldDescriptor field) {
        if (field.isExtension()) {
            return "["
                    + spelling.ofExtension(
                            field, Names.parent(field.getContainingType().getFullName())) + "]";
        }
        return Fields.isGroup(field) ? field.getMessageType().getName() : field.getName();
    }

    private String counted(String text) {
        charactersLeft -= text.length();
        if (charactersLeft < 0) {
            throw new TooLargeException(
                    "The schema's options have more than " + Limits.SOURCE_LENGTH_MAX + " characters.");
        }
        return text;
    }
}
