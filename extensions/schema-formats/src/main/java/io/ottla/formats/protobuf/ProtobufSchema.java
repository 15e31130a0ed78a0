package io.ottla.formats.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.ottla.formats.encode.Encoding;
import io.ottla.formats.protobuf.compare.Comparison;
import io.ottla.formats.protobuf.link.Linker;
import io.ottla.formats.protobuf.link.Serialized;
import io.ottla.formats.protobuf.model.Budget;
import io.ottla.formats.protobuf.model.BuiltIns;
import io.ottla.formats.protobuf.model.Maps;
import io.ottla.formats.protobuf.model.Symbols;
import io.ottla.formats.protobuf.payload.Count;
import io.ottla.formats.protobuf.payload.Layouts;
import io.ottla.formats.protobuf.payload.Messages;
import io.ottla.formats.protobuf.payload.Payloads;
import io.ottla.formats.protobuf.print.Printer;
import io.ottla.formats.protobuf.print.Style;
import io.ottla.formats.protobuf.syntax.FileParser;
import io.ottla.registry.format.Direction;
import io.ottla.registry.format.Effort;
import io.ottla.registry.format.Field;
import io.ottla.registry.format.Footprint;
import io.ottla.registry.format.Format.Strictness;
import io.ottla.registry.format.Incompatibility;
import io.ottla.registry.format.InvalidSchemaException;
import io.ottla.registry.format.JsonForm;
import io.ottla.registry.format.Limits;
import io.ottla.registry.format.Outline;
import io.ottla.registry.format.ParsedSchema;
import io.ottla.registry.format.Source;
import io.ottla.registry.format.TooLargeException;
import io.ottla.registry.format.UndecodableException;
import io.ottla.registry.format.UnencodableException;
import io.ottla.registry.format.Written;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** A linked file, with all that it imports. */
final class ProtobufSchema implements ParsedSchema {
    private static final Pattern ENTRY_MARK = Pattern.compile("\\boption\\s+map_entry\\b");

    private final FileDescriptor file;
    private final boolean hasWrittenEntries;
    private final String text;
    private final Payloads payloads;

    private ProtobufSchema(FileDescriptor file, boolean hasWrittenEntries) throws InvalidSchemaException {
        this.file = file;
        this.hasWrittenEntries = hasWrittenEntries;
        text = Printer.print(file, Style.PLAIN);
        payloads = new Payloads(
                file,
                new Layouts(Symbols.reachableFrom(file)),
                hasWrittenEntries ? Count.ALL_MESSAGES : Count.WITHOUT_ENTRIES);
    }

    static ProtobufSchema of(Source source, Strictness strictness, Footprint footprint) throws InvalidSchemaException {
        Linker linker = new Linker(source.imports(), strictness, footprint);
        ProtobufSchema schema = new ProtobufSchema(
                Serialized.matches(source.text())
                        ? throughText(linker.linkDescriptor(source.text()), linker)
                        : linker.linkText(source.text()),
                ENTRY_MARK.matcher(source.text()).find());
        if (strictness == Strictness.STRICT
                && Math.max(schema.text.length(), schema.normalizedText().length()) > Limits.TEXT_LENGTH_MAX) {
            throw new TooLargeException(
                    "The schema has more than " + Limits.TEXT_LENGTH_MAX + " characters when it is printed.");
        }
        return schema;
    }

    /** A file has no name for itself: others import it by its path. */
    static Outline outlineOf(String text) throws InvalidSchemaException {
        List<String> imports =
                FileParser.parse(text, new Budget(Footprint.unlimited())).file().getDependencyList();
        return new Outline(
                List.of(),
                imports.stream().filter(path -> BuiltIns.find(path).isEmpty()).toList());
    }

    /** Reads a descriptor as its stored text will be read. A descriptor can say things that no text can. */
    private static FileDescriptor throughText(FileDescriptor sent, Linker linker) throws InvalidSchemaException {
        FileDescriptor file = linker.linkPrinted(Printer.print(sent, Style.PLAIN));
        requireSameOrder(sent.getMessageTypes(), file.getMessageTypes());
        return file;
    }

    private static void requireSameOrder(List<Descriptor> sent, List<Descriptor> printed)
            throws InvalidSchemaException {
        for (int index = 0; index < sent.size(); index++) {
            Descriptor message = sent.get(index);
            if (index < printed.size() && printed.get(index).getName().equals(message.getName())) {
                requireSameOrder(message.getNestedTypes(), printed.get(index).getNestedTypes());
            } else if (!Maps.isEntry(message)) {
                throw new InvalidSchemaException(
                        "no text can keep " + message.getFullName() + " at its place among the messages");
            }
        }
    }

    @Override
    public String text() {
        return text;
    }

    @Override
    public String normalizedText() {
        return printed(Style.NORMALIZED);
    }

    /** Java's clients count the messages of a text. So a writer that has counted entries needs readers that see them. */
    @Override
    public String storedText() {
        return hasWrittenEntries && Maps.shiftIndexes(file.getMessageTypes()) ? printed(Style.WITH_ENTRIES) : text;
    }

    @Override
    public String reorderedText() {
        return printed(Style.MAPS_FIRST);
    }

    private String printed(Style style) {
        try {
            return Printer.print(file, style);
        } catch (InvalidSchemaException invalid) {
            throw new IllegalStateException("The file was printed once already", invalid);
        }
    }

    @Override
    public Optional<String> textIn(String form) {
        return form.equalsIgnoreCase("serialized") ? Optional.of(Serialized.write(file)) : Optional.empty();
    }

    @Override
    public List<Incompatibility> compareWith(ParsedSchema earlier, Direction direction, Effort effort) {
        return Comparison.of(file, ((ProtobufSchema) earlier).file, direction, effort);
    }

    @Override
    public String toJson(ByteBuffer payload) throws UndecodableException {
        return payloads.toJson(payload);
    }

    @Override
    public Optional<String> doubtAbout(ByteBuffer payload) {
        return payloads.doubtAbout(payload);
    }

    @Override
    public void check(ByteBuffer payload) throws UndecodableException {
        payloads.check(payload);
    }

    @Override
    public List<Field> fields(Optional<String> message) {
        return Messages.fieldsOf(file, message);
    }

    @Override
    public Optional<String> sample(Optional<String> message) {
        return Messages.sampleOf(file, message);
    }

    @Override
    public byte[] fromJson(String json, Map<String, String> types) throws UnencodableException {
        return write(json, types, JsonForm.UNSTATED).bytes();
    }

    @Override
    public Written write(String json, Map<String, String> types, JsonForm form) throws UnencodableException {
        Written written = Messages.write(
                file, payloads.layouts(), payloads.served(), Optional.ofNullable(types.get(WHOLE)), json);
        return new Written(Encoding.checked(this, written.bytes()), written.doubt());
    }

    @Override
    public Map<String, String> typesIn(ByteBuffer payload) throws UndecodableException {
        String message = payloads.messageOf(payload);
        return message.equals(file.getMessageTypes().getFirst().getFullName()) ? Map.of() : Map.of(WHOLE, message);
    }

    @Override
    public List<String> messages() {
        return Messages.namesIn(file);
    }
}
