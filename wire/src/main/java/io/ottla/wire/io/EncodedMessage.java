package io.ottla.wire.io;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * An encoded message. Its record data may still be in files. {@code externals} tells where this data belongs between
 * the bytes in memory.
 *
 * <pre>
 *   bytes:     |position ..........|....................|...... limit|
 *                                  ^ externals[0]       ^ externals[1]
 * </pre>
 *
 * @param bytes the encoded bytes, from position to limit
 * @param externals the record data that is not in memory, in order; positions are absolute within {@code bytes}
 * @param totalSize the size of the whole message, externals included
 */
public record EncodedMessage(ByteBuffer bytes, List<WireWriter.External> externals, int totalSize) {

    /** A part of the message to send. */
    public sealed interface Part {
        int size();
    }

    /** Bytes in memory. */
    public record BytesPart(ByteBuffer bytes) implements Part {
        @Override
        public int size() {
            return bytes.remaining();
        }
    }

    /** Record data that is not in memory. */
    public record ExternalPart(Records records) implements Part {
        @Override
        public int size() {
            return records.sizeInBytes();
        }
    }

    public EncodedMessage {
        externals = List.copyOf(externals);
    }

    /** All parts, in the order in which they must be sent. */
    public List<Part> parts() {
        if (externals.isEmpty()) {
            return List.of(new BytesPart(bytes));
        }
        List<Part> parts = new ArrayList<>(2 * externals.size() + 1);
        int from = bytes.position();
        for (WireWriter.External external : externals) {
            if (external.position() > from) {
                parts.add(new BytesPart(bytes.slice(from, external.position() - from)));
                from = external.position();
            }
            parts.add(new ExternalPart(external.records()));
        }
        if (bytes.limit() > from) {
            parts.add(new BytesPart(bytes.slice(from, bytes.limit() - from)));
        }
        return Collections.unmodifiableList(parts);
    }
}
