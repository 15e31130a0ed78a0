package io.ottla.wire.io;

import java.nio.ByteBuffer;

/**
 * Helpers for byte buffers: the default value of {@code bytes} fields, their text in logs, and the allocation of large
 * buffers.
 */
public final class Bytes {
    /** An empty buffer. It can be shared, since its position cannot move. */
    public static final ByteBuffer EMPTY = ByteBuffer.allocate(0);

    private static final int LARGE_BYTES = 1 << 20;

    private Bytes() {}

    /**
     * Allocates a buffer whose size a client can influence. Buffers from 1 MiB on lie outside the heap. If memory runs
     * out there, the caller gets an {@link OutOfMemoryError} and can continue. An exhausted heap ends the JVM.
     */
    public static ByteBuffer allocate(int size) {
        return size < LARGE_BYTES ? ByteBuffer.allocate(size) : DirectMemory.allocate(size);
    }

    /** The size as text, for logs. The content is left out, since it may be secret. */
    public static String describe(ByteBuffer bytes) {
        return bytes == null ? "null" : bytes.remaining() + " bytes";
    }
}
