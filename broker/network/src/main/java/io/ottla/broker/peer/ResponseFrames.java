package io.ottla.broker.peer;

import io.ottla.wire.io.Bytes;
import io.ottla.wire.io.HeapGarbage;
import java.nio.ByteBuffer;

/**
 * Assembles the responses of one connection from the bytes that arrive. Each begins with its size in four bytes. Owned
 * by {@link PeerConnection}.
 *
 * <p>A node can announce a large response and never send it. So the first buffer has at most 1 MiB. When this buffer is
 * full, a buffer of the announced size replaces it.
 */
final class ResponseFrames {
    private static final int BEGINNING_BYTES_MAX = 1 << 20;

    private final ByteBuffer sizeBytes = ByteBuffer.allocate(Integer.BYTES);
    private final ResponseMemory memory = new ResponseMemory();
    private ByteBuffer body;
    private int size;

    /** The announced size of a response is too small or too large. The connection cannot be used any more. */
    static final class BadSizeException extends Exception {
        private static final long serialVersionUID = 1L;

        private final int size;

        private BadSizeException(int size) {
            super("it announced a response of an invalid size: " + size + " bytes", null, false, false);
            this.size = size;
        }

        int size() {
            return size;
        }
    }

    /**
     * Reads from {@code in} up to the end of a response.
     *
     * @return the response, valid until {@link #free}; null if its end has not arrived yet
     */
    ByteBuffer next(ByteBuffer in, int bytesMax) throws BadSizeException {
        if (body == null && !begin(in, bytesMax)) {
            return null;
        }
        copy(in, body);
        if (!body.hasRemaining() && body.capacity() < size) {
            body = Bytes.allocate(size).put(body.flip());
            copy(in, body);
        }
        if (body.position() < size) {
            return null;
        }
        ByteBuffer whole = body.flip();
        reset();
        return whole;
    }

    /** Lets new responses overwrite the last one. Nothing may read it from now on. */
    void free() {
        memory.free();
    }

    /** Drops an incomplete response, and the buffer that is kept for reuse. Called when the connection has ended. */
    void end() {
        reset();
        memory.drop();
    }

    private void reset() {
        body = null;
        sizeBytes.clear();
    }

    private boolean begin(ByteBuffer in, int bytesMax) throws BadSizeException {
        copy(in, sizeBytes);
        if (sizeBytes.hasRemaining()) {
            return false;
        }
        size = sizeBytes.getInt(0);
        if (size < Integer.BYTES || size > bytesMax) {
            throw new BadSizeException(size);
        }
        if (size > BEGINNING_BYTES_MAX / 2) {
            HeapGarbage.collectIfGrown();
        }
        ByteBuffer reused = memory.take(size);
        body = reused == null ? Bytes.allocate(Math.min(size, BEGINNING_BYTES_MAX)) : reused;
        return true;
    }

    private static void copy(ByteBuffer from, ByteBuffer to) {
        int count = Math.min(from.remaining(), to.remaining());
        to.put(to.position(), from, from.position(), count);
        to.position(to.position() + count);
        from.position(from.position() + count);
    }
}
