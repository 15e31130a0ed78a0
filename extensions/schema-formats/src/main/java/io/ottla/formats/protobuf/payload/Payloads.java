package io.ottla.formats.protobuf.payload;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Message;
import io.ottla.formats.protobuf.model.Maps;
import io.ottla.schemas.format.Limits;
import io.ottla.schemas.format.UndecodableException;
import java.nio.ByteBuffer;
import java.util.List;

/** Reads a key or value from its message indexes on. */
public final class Payloads {
    private Payloads() {}

    public static void check(FileDescriptor file, Layouts layouts, ByteBuffer payload) throws UndecodableException {
        Cursor in = new Cursor(payload, payload.position(), payload.limit());
        Checker.ofRecord(in).check(layouts.of(messageType(file, in)), 1);
    }

    public static String toJson(FileDescriptor file, Layouts layouts, ByteBuffer payload) throws UndecodableException {
        Cursor in = new Cursor(payload, payload.position(), payload.limit());
        Layout layout = layouts.of(messageType(file, in));
        Cell whole = in.rest();
        Checker.ofRecord(in).check(layout, 1);
        return JsonWriter.write(Decoded.of(layout, whole), layouts);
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

    private static Descriptor messageType(FileDescriptor file, Cursor in) throws UndecodableException {
        long count = index(in);
        if (count > Limits.NESTING_MAX) {
            throw new UndecodableException("it has " + count + " message indexes");
        }
        Descriptor message = pick(file.getMessageTypes(), count == 0 ? 0 : index(in), "the schema");
        for (int level = 1; level < count; level++) {
            message = pick(message.getNestedTypes(), index(in), message.getFullName());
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
    private static Descriptor pick(List<Descriptor> messages, long index, String owner) throws UndecodableException {
        if (index >= messages.size()) {
            throw new UndecodableException(
                    "it has the message index " + index + ", but " + owner + " has " + messages.size() + " messages");
        }
        Descriptor message = messages.get((int) index);
        return Maps.isEntry(message)
                ? messages.stream()
                        .filter(other -> !Maps.isEntry(other))
                        .skip(index)
                        .findFirst()
                        .orElse(message)
                : message;
    }
}
