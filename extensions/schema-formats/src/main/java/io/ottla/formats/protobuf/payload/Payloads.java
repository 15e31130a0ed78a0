package io.ottla.formats.protobuf.payload;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Message;
import io.ottla.formats.protobuf.model.Maps;
import io.ottla.registry.format.Limits;
import io.ottla.registry.format.UndecodableException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * Reads a key or value from its message indexes on.
 *
 * @param served the count by the text that the registry serves. It decides for a record that fits both equally well
 */
public record Payloads(FileDescriptor file, Layouts layouts, Count served) {
    private record Checked(Layout layout, Cell bytes) {
        boolean knowsAllFields() throws UndecodableException {
            return Decoded.of(layout, bytes).fields().keySet().stream().allMatch(number -> layout.slot(number) != null);
        }
    }

    public void check(ByteBuffer payload) throws UndecodableException {
        checkEither(payload);
    }

    public String toJson(ByteBuffer payload) throws UndecodableException {
        Checked checked = readings(payload).getFirst();
        return JsonWriter.write(Decoded.of(checked.layout, checked.bytes), layouts);
    }

    /** The full name of the message that {@link #toJson} shows. */
    public String messageOf(ByteBuffer payload) throws UndecodableException {
        return readings(payload).getFirst().layout.type().getFullName();
    }

    /** Names both messages if the record fits another one with each count. Nothing in it tells which one was written. */
    public Optional<String> doubtAbout(ByteBuffer payload) {
        return bothReadings(payload)
                .map(both -> "It is shown as " + both.getFirst().layout.type().getFullName() + ", but may be "
                        + both.getLast().layout.type().getFullName()
                        + ", since serializers differ in how they count the messages that follow a map.");
    }

    private List<Checked> readings(ByteBuffer payload) throws UndecodableException {
        Optional<List<Checked>> both = bothReadings(payload);
        return both.isPresent() ? both.get() : List.of(checkEither(payload));
    }

    /** Returns the likelier message first. Empty unless the record fits two. */
    private Optional<List<Checked>> bothReadings(ByteBuffer payload) {
        try {
            if (messageType(file, cursorOf(payload), served) == messageType(file, cursorOf(payload), served.other())) {
                return Optional.empty();
            }
            Checked usual = checkWith(served, payload);
            Checked other = checkWith(served.other(), payload);
            return Optional.of(
                    !usual.knowsAllFields() && other.knowsAllFields() ? List.of(other, usual) : List.of(usual, other));
        } catch (UndecodableException fitsAtMostOne) {
            return Optional.empty();
        }
    }

    private static Cursor cursorOf(ByteBuffer payload) {
        return new Cursor(payload, payload.position(), payload.limit());
    }

    private Checked checkEither(ByteBuffer payload) throws UndecodableException {
        try {
            return checkWith(served, payload);
        } catch (UndecodableException fault) {
            try {
                return checkWith(served.other(), payload);
            } catch (UndecodableException second) {
                throw fault;
            }
        }
    }

    private Checked checkWith(Count count, ByteBuffer payload) throws UndecodableException {
        Cursor in = cursorOf(payload);
        Checked checked = new Checked(layouts.of(messageType(file, in, count)), in.rest());
        Checker.ofRecord(in).check(checked.layout, 1);
        return checked;
    }

    /** Decodes the options of a declaration. They may set the required fields of a message one by one. */
    public static Decoded decodeOptions(Message options, Layouts layouts) throws UndecodableException {
        ByteBuffer bytes = ByteBuffer.wrap(options.toByteArray());
        Cursor in = new Cursor(bytes, 0, bytes.limit());
        Layout layout = layouts.of(options.getDescriptorForType());
        Cell whole = in.rest();
        Checker.ofForm(in).check(layout, 0);
        return Decoded.of(layout, whole);
    }

    private static Descriptor messageType(FileDescriptor file, Cursor in, Count count) throws UndecodableException {
        long levels = index(in);
        if (levels > Limits.NESTING_MAX) {
            throw new UndecodableException("it has " + levels + " message indexes");
        }
        Descriptor message = pick(file.getMessageTypes(), levels == 0 ? 0 : index(in), count, "the schema");
        for (int level = 1; level < levels; level++) {
            message = pick(message.getNestedTypes(), index(in), count, message.getFullName());
        }
        return message;
    }

    private static long index(Cursor in) throws UndecodableException {
        if (in.isAtEnd()) {
            throw new UndecodableException("it ends within its message indexes");
        }
        long zigzag = in.varint();
        if ((zigzag & 1) != 0) {
            throw new UndecodableException("its message indexes are missing, or are not zigzag varints");
        }
        return zigzag >>> 1;
    }

    /** A map's entry is never a record. An index that meets one comes from a serializer that does not count them. */
    private static Descriptor pick(List<Descriptor> messages, long index, Count count, String owner)
            throws UndecodableException {
        if (index >= messages.size()) {
            throw new UndecodableException(
                    "it has the message index " + index + ", but " + owner + " has " + messages.size() + " messages");
        }
        Descriptor message = messages.get((int) index);
        return count == Count.WITHOUT_ENTRIES || Maps.isEntry(message)
                ? messages.stream()
                        .filter(other -> !Maps.isEntry(other))
                        .skip(index)
                        .findFirst()
                        .orElse(message)
                : message;
    }
}
