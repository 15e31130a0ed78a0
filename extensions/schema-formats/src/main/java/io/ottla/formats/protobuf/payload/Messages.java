package io.ottla.formats.protobuf.payload;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.ottla.formats.encode.Given;
import io.ottla.formats.json.text.Printing;
import io.ottla.formats.protobuf.model.Maps;
import io.ottla.formats.protobuf.model.Names;
import io.ottla.formats.protobuf.model.WireWriter;
import io.ottla.registry.format.Field;
import io.ottla.registry.format.UnencodableException;
import io.ottla.registry.format.Written;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The messages of a file that a record may be. Writes one with the indexes that {@link Payloads} reads. */
public final class Messages {
    private Messages() {}

    public static List<String> namesIn(FileDescriptor file) {
        return withNested(file.getMessageTypes()).map(Descriptor::getFullName).toList();
    }

    /** @param name with or without the package; empty for the first message */
    public static Written write(FileDescriptor file, Layouts layouts, Count count, Optional<String> name, String json)
            throws UnencodableException {
        Descriptor type = find(file, name)
                .orElseThrow(() -> new UnencodableException("the schema has no message"
                        + name.map(wanted -> " " + Printing.quoted(wanted) + "; it has "
                                        + Given.listed(namesIn(file).stream()))
                                .orElse("")));
        List<Integer> indexes = indexesOf(type, count);
        WireWriter out = new WireWriter();
        out.zigzag(indexes.size());
        indexes.forEach(out::zigzag);
        out.append(new MessageWriter(layouts).message(layouts.of(type), Given.parse(json)));
        return new Written(
                out.bytes().toByteArray(),
                indexes.equals(indexesOf(type, count.other()))
                        ? Optional.empty()
                        : Optional.of(
                                type.getFullName()
                                        + " follows a map, and clients differ in how they count such a message. Its index follows the registry's text, as in Java's clients. Declare nested messages before the maps."));
    }

    public static Optional<String> sampleOf(FileDescriptor file, Optional<String> name) {
        return find(file, name).flatMap(MessageSample::of);
    }

    public static List<Field> fieldsOf(FileDescriptor file, Optional<String> name) {
        return find(file, name).map(MessageFields::of).orElse(List.of());
    }

    private static Optional<Descriptor> find(FileDescriptor file, Optional<String> name) {
        return withNested(file.getMessageTypes())
                .filter(message -> name.isEmpty() || hasName(message, name.get()))
                .findFirst();
    }

    private static boolean hasName(Descriptor message, String name) {
        return message.getFullName().equals(name)
                || message.getFullName().equals(Names.join(message.getFile().getPackage(), name));
    }

    private static Stream<Descriptor> withNested(List<Descriptor> messages) {
        return messages.stream()
                .filter(message -> !Maps.isEntry(message))
                .flatMap(message -> Stream.concat(Stream.of(message), withNested(message.getNestedTypes())));
    }

    /** The file's first message needs none. */
    private static List<Integer> indexesOf(Descriptor type, Count count) {
        List<Integer> indexes = new ArrayList<>();
        for (Descriptor level = type; level != null; level = level.getContainingType()) {
            Descriptor parent = level.getContainingType();
            List<Descriptor> siblings = parent == null ? level.getFile().getMessageTypes() : parent.getNestedTypes();
            indexes.addFirst((int) siblings.stream()
                    .limit(level.getIndex())
                    .filter(earlier -> count == Count.ALL_MESSAGES || !Maps.isEntry(earlier))
                    .count());
        }
        return indexes.equals(List.of(0)) ? List.of() : indexes;
    }
}
