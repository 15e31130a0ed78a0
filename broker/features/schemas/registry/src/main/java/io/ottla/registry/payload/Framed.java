package io.ottla.registry.payload;

import io.ottla.registry.format.ParsedSchema;
import io.ottla.registry.image.Catalog;
import io.ottla.registry.image.SubjectName;
import io.ottla.registry.image.Version;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.UUID;

/**
 * A key or value, split into the name of its schema and the rest.
 *
 * @param payload what {@link ParsedSchema#toJson} takes
 */
public record Framed(Pointer pointer, ByteBuffer payload) {
    public static final String KEY_HEADER = "__key_schema_id";
    public static final String VALUE_HEADER = "__value_schema_id";

    private static final byte WITH_ID = 0;
    private static final byte WITH_GUID = 1;

    /** Names a schema. */
    public sealed interface Pointer {
        /** Finds the version with this schema, if possible under the given subject. */
        Optional<Version> resolve(Catalog catalog, SubjectName subject);

        /** Tells if a key, value or header names the same schema in the same way. It allocates nothing. */
        boolean isAtStartOf(ByteBuffer bytes);

        /** Returns the key or value that has this name in front of the payload. */
        byte[] before(byte[] payload);
    }

    public record Id(int id) implements Pointer {
        @Override
        public Optional<Version> resolve(Catalog catalog, SubjectName subject) {
            return catalog.resolve(id, subject);
        }

        @Override
        public boolean isAtStartOf(ByteBuffer bytes) {
            int at = bytes.position();
            return bytes.remaining() > Integer.BYTES && bytes.get(at) == WITH_ID && bytes.getInt(at + 1) == id;
        }

        @Override
        public byte[] before(byte[] payload) {
            return ByteBuffer.allocate(1 + Integer.BYTES + payload.length)
                    .put(WITH_ID)
                    .putInt(id)
                    .put(payload)
                    .array();
        }

        @Override
        public String toString() {
            return "id " + id;
        }
    }

    public record Guid(UUID guid) implements Pointer {
        @Override
        public Optional<Version> resolve(Catalog catalog, SubjectName subject) {
            // The subject's own versions come first, since thousands of subjects may share a schema.
            return catalog.subject(subject)
                    .newestFirst()
                    .filter(version -> version.guid().equals(guid))
                    .findFirst()
                    .or(() -> catalog.withGuid(guid)
                            .filter(version -> version.subject().name().equals(subject.name()))
                            .findFirst())
                    .or(() -> catalog.withGuid(guid).findFirst());
        }

        @Override
        public boolean isAtStartOf(ByteBuffer bytes) {
            int at = bytes.position();
            return bytes.remaining() > 2 * Long.BYTES
                    && bytes.get(at) == WITH_GUID
                    && bytes.getLong(at + 1) == guid.getMostSignificantBits()
                    && bytes.getLong(at + 1 + Long.BYTES) == guid.getLeastSignificantBits();
        }

        @Override
        public byte[] before(byte[] payload) {
            return ByteBuffer.allocate(1 + 2 * Long.BYTES + payload.length)
                    .put(WITH_GUID)
                    .putLong(guid.getMostSignificantBits())
                    .putLong(guid.getLeastSignificantBits())
                    .put(payload)
                    .array();
        }

        @Override
        public String toString() {
            return "GUID " + guid;
        }
    }

    /**
     * Empty if the record names no schema. The positions of both buffers stay as they are.
     *
     * @param header the value of the record's last header for this part; null if it has none
     */
    public static Optional<Framed> of(ByteBuffer bytes, ByteBuffer header) {
        ByteBuffer rest = (header == null ? bytes : header).slice();
        Optional<Pointer> pointer = takePointer(rest);
        if (header == null) {
            return pointer.map(found -> new Framed(found, rest.slice()));
        }
        return pointer.map(found -> new Framed(
                found,
                rest.hasRemaining()
                        ? ByteBuffer.allocate(rest.remaining() + bytes.remaining())
                                .put(rest)
                                .put(bytes.duplicate())
                                .flip()
                        : bytes.slice()));
    }

    static Optional<Pointer> takePointer(ByteBuffer bytes) {
        int magic = bytes.hasRemaining() ? bytes.get() : -1;
        if (magic == WITH_ID && bytes.remaining() >= Integer.BYTES) {
            return Optional.of(new Id(bytes.getInt()));
        }
        if (magic == WITH_GUID && bytes.remaining() >= 2 * Long.BYTES) {
            return Optional.of(new Guid(new UUID(bytes.getLong(), bytes.getLong())));
        }
        return Optional.empty();
    }
}
