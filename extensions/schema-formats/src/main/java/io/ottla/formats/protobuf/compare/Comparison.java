package io.ottla.formats.protobuf.compare;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import io.ottla.formats.protobuf.model.Fields;
import io.ottla.formats.protobuf.model.Maps;
import io.ottla.registry.format.Direction;
import io.ottla.registry.format.Effort;
import io.ottla.registry.format.Incompatibility;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares two files. Messages go by their names within the package, and fields by their numbers. Imported messages
 * count as far as fields lead to them.
 */
public final class Comparison {
    private static final int FINDINGS_MAX = 100;

    private record Pair(Descriptor reader, Descriptor writer) {}

    private final FileDescriptor readerFile;
    private final FileDescriptor writerFile;
    private final Effort effort;
    private final Findings findings;
    private final Misreadings misreadings;
    private final Values values;
    private final Set<Pair> seen = new HashSet<>();
    private final Deque<Pair> waiting = new ArrayDeque<>();

    private Comparison(FileDescriptor readerFile, FileDescriptor writerFile, Direction direction, Effort effort) {
        this.readerFile = readerFile;
        this.writerFile = writerFile;
        this.effort = effort;
        findings = new Findings(direction);
        misreadings = new Misreadings(direction);
        values = new Values(misreadings, effort);
    }

    public static List<Incompatibility> of(
            FileDescriptor newer, FileDescriptor earlier, Direction direction, Effort effort) {
        Comparison comparison = switch (direction) {
            case BACKWARD -> new Comparison(newer, earlier, direction, effort);
            case FORWARD -> new Comparison(earlier, newer, direction, effort);
        };
        return comparison.run();
    }

    private List<Incompatibility> run() {
        if (!readerFile.getPackage().equals(writerFile.getPackage())) {
            misreadings.otherPackage(readerFile, writerFile);
        }
        declared(readerFile.getMessageTypes(), writerFile.getMessageTypes(), writerFile.getExtensions());
        while (!waiting.isEmpty() && findings.all().size() < FINDINGS_MAX) {
            Pair pair = waiting.remove();
            fields(pair.reader, pair.writer);
            oneofs(pair.reader, pair.writer);
        }
        return Stream.concat(findings.all().stream(), misreadings.all().stream())
                .limit(FINDINGS_MAX)
                .toList();
    }

    /**
     * Pairs the messages of one scope. The message of a map or a group comes and goes with its field.
     *
     * @param writerFields the fields of that scope
     */
    private void declared(List<Descriptor> readers, List<Descriptor> writers, List<FieldDescriptor> writerFields) {
        effort.spend((long) readers.size() + writers.size());
        Map<String, Descriptor> byName = new HashMap<>();
        readers.forEach(reader -> byName.put(reader.getName(), reader));
        Set<Descriptor> groups = writerFields.stream()
                .filter(Fields::isGroup)
                .map(FieldDescriptor::getMessageType)
                .collect(Collectors.toSet());
        for (Descriptor writer : writers) {
            Descriptor reader = byName.get(writer.getName());
            if (Maps.isEntry(writer) || groups.contains(writer)) {
                continue;
            }
            if (reader == null) {
                findings.missingMessage(writer);
            } else {
                enqueue(reader, writer);
                declared(reader.getNestedTypes(), writer.getNestedTypes(), writer.getFields());
            }
        }
    }

    private void enqueue(Descriptor reader, Descriptor writer) {
        Pair pair = new Pair(reader, writer);
        if (reader != writer && seen.add(pair)) {
            waiting.add(pair);
        }
    }

    private void fields(Descriptor reader, Descriptor writer) {
        effort.spend(1L + reader.getFields().size() + writer.getFields().size());
        for (FieldDescriptor written : writer.getFields()) {
            FieldDescriptor read = reader.findFieldByNumber(written.getNumber());
            if (read != null) {
                field(read, written);
            } else if (written.isRequired()) {
                findings.requiredOnlyInWriter(written);
            }
        }
        for (FieldDescriptor read : reader.getFields()) {
            FieldDescriptor written = writer.findFieldByNumber(read.getNumber());
            if (read.isRequired() && (written == null || !written.isRequired())) {
                findings.requiredOnlyInReader(read, written != null);
            }
        }
    }

    private void field(FieldDescriptor read, FieldDescriptor written) {
        if (!typeFits(read, written)) {
            findings.otherType(read, written);
        } else if (read.isRepeated() != written.isRepeated()
                && (read.isPackable() || written.isPackable())
                && !Fields.label(read).isEmpty()
                && !Fields.label(written).isEmpty()) {
            findings.otherLabel(read, written);
        } else {
            values.compare(read, written);
        }
    }

    private boolean typeFits(FieldDescriptor read, FieldDescriptor written) {
        if (Maps.isMap(read) && Maps.isMap(written)) {
            return Stream.of(Maps.KEY, Maps.VALUE)
                    .allMatch(number -> singleTypeFits(
                            read.getMessageType().findFieldByNumber(number),
                            written.getMessageType().findFieldByNumber(number)));
        }
        return singleTypeFits(read, written);
    }

    private boolean singleTypeFits(FieldDescriptor read, FieldDescriptor written) {
        if (Family.of(read.getType()) != Family.of(written.getType())) {
            return false;
        }
        if (Fields.isMessage(read)) {
            if (!isSameMessage(read.getMessageType(), written.getMessageType())) {
                return false;
            }
            enqueue(read.getMessageType(), written.getMessageType());
        }
        return true;
    }

    /** A change of the package is reported once, and not for each type in it. */
    private boolean isSameMessage(Descriptor read, Descriptor written) {
        return read.getFullName().equals(written.getFullName())
                || (read.getFile().getPackage().equals(readerFile.getPackage())
                        && written.getFile().getPackage().equals(writerFile.getPackage())
                        && Findings.placeOf(read).equals(Findings.placeOf(written)));
    }

    private void oneofs(Descriptor reader, Descriptor writer) {
        Map<String, OneofDescriptor> writerOneofs = new HashMap<>();
        writer.getRealOneofs().forEach(oneof -> writerOneofs.put(oneof.getName(), oneof));
        for (OneofDescriptor oneof : reader.getRealOneofs()) {
            OneofDescriptor namesake = writerOneofs.remove(oneof.getName());
            for (FieldDescriptor written : namesake == null ? List.<FieldDescriptor>of() : namesake.getFields()) {
                FieldDescriptor read = reader.findFieldByNumber(written.getNumber());
                if (read == null || read.getRealContainingOneof() != oneof) {
                    findings.missingInOneof(written, oneof);
                }
            }
            joinedFields(oneof, writer);
        }
    }

    /** A reader keeps one field of a oneof, so it loses data if the writer can set two of them. */
    private void joinedFields(OneofDescriptor oneof, Descriptor writer) {
        FieldDescriptor first = null;
        for (FieldDescriptor read : oneof.getFields()) {
            FieldDescriptor written = writer.findFieldByNumber(read.getNumber());
            if (first == null) {
                first = written;
            } else if (written != null
                    && (written.getRealContainingOneof() == null
                            || written.getRealContainingOneof() != first.getRealContainingOneof())) {
                findings.joinedInOneof(oneof, first, written);
                return;
            }
        }
    }
}
