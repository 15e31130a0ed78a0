package io.ottla.formats.protobuf.payload;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Message;
import io.ottla.formats.protobuf.model.Maps;
import io.ottla.schemas.format.Limits;
import io.ottla.schemas.format.UndecodableException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/** Reads a key or value from its message indexes on. */
public final class Payloads {
    /** What an index counts. Clients take the messages of a descriptor, or those of a text, where maps have no entry. */
    private enum Count {
        ALL_MESSAGES,
        WITHOUT_ENTRIES
    }

    private record Checked(Layout layout, Cell bytes) {}

    private Payloads() {}

    public static void check(FileDescriptor file, Layouts layouts, ByteBuffer payload) throws UndecodableException {
        checkEither(file, layouts, payload);
    }

    public static String toJson(FileDescriptor file, Layouts layouts, ByteBuffer payload) throws UndecodableException {
        Checked checked = checkEither(file, layouts, payload);
        return JsonWriter.write(Decoded.of(checked.layout, checked.bytes), layouts);
    }

    /** The full name of the message that {@link #toJson} shows. */
    public static String messageOf(FileDescriptor file, Layouts layouts, ByteBuffer payload)
            throws UndecodableException {
        return checkEither(file, layouts, payload).layout.type().getFullName();
    }

    /** Names both messages if the record fits another one with each count. Nothing in it tells which one was written. */
    public static Optional<String> doubtAbout(FileDescriptor file, Layouts layouts, ByteBuffer payload) {
        try {
            Descriptor shown = messageType(file, cursorOf(payload), Count.ALL_MESSAGES);
            Descriptor other = messageType(file, cursorOf(payload), Count.WITHOUT_ENTRIES);
            if (shown == other) {
                return Optional.empty();
            }
            for (Count count : Count.values()) {
                checkWith(count, file, layouts, payload);
            }
            return Optional.of("It is shown as " + shown.getFullName() + ", but may be " + other.getFullName()
                    + ", since serializers differ in how they count the messages that follow a map.");
        } catch (UndecodableException fitsAtMostOne) {
            return Optional.empty();
        }
    }

    private static Cursor cursorOf(ByteBuffer payload) {
        return new Cursor(payload, payload.position(), payload.limit());
    }

    private static Checked checkEither(FileDescriptor file, Layouts layouts, ByteBuffer payload)
            throws UndecodableException {
        try {
            return checkWith(Count.ALL_MESSAGES, file, layouts, payload);
        } catch (UndecodableException fault) {
            try {
                return checkWith(Count.WITHOUT_ENTRIES, file, layouts, payload);
            } catch (UndecodableException second) {
                throw fault;
            }
        }
    }

    private static Checked checkWith(Count count, FileDescriptor file, Layouts layouts, ByteBuffer payload)
            throws UndecodableException {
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
