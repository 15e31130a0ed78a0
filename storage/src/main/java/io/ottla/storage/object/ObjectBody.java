package io.ottla.storage.object;

import java.io.IOException;
import java.nio.ByteBuffer;

/** The content of a new object. A store may read it more than once, as for a checksum or a retry. */
public interface ObjectBody {
    long sizeBytes();

    /** Fills {@code target} with the bytes from {@code position} on. They must lie within the body. */
    void read(long position, ByteBuffer target) throws IOException;

    /**
     * Waits until a quota allows a part of this size. The store calls this before each part, on the thread of the put.
     *
     * @throws IOException when the object is no longer wanted
     */
    default void beforePart(long bytes) throws IOException {}

    static ObjectBody of(byte[] content) {
        return of(ByteBuffer.wrap(content));
    }

    /** The bytes up to the buffer's limit. */
    static ObjectBody of(ByteBuffer content) {
        return new ObjectBody() {
            @Override
            public long sizeBytes() {
                return content.limit();
            }

            @Override
            public void read(long position, ByteBuffer target) {
                target.put(content.slice(Math.toIntExact(position), target.remaining()));
            }
        };
    }
}
