package io.ottla.broker.peer;

import io.ottla.wire.io.Bytes;
import io.ottla.wire.io.HeapGarbage;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Assembles the responses of one connection from the bytes that arrive. Each begins with its size in four bytes. Owned
 * by {@link PeerConnection}.
 *
 * <p>A node can announce a large response and never send it. So a new buffer has at most 1 MiB at first. When this buffer is
 * full, a buffer of the announced size replaces it. A connection for fetches takes a whole buffer of
 * {@link ResponseBuffers} at once, since each fetch has reserved its memory.
 */
final class ResponseFrames {
    private static final int BEGINNING_BYTES_MAX = 1 << 20;

    private final ByteBuffer sizeBytes = ByteBuffer.allocate(Integer.BYTES);
    private final Optional<ResponseBuffers> buffers;
    private ByteBuffer body;
    private int size;

    /** The last result of {@link #awaitedBytes}, until bytes arrive. */
    private ByteBuffer awaited;

    ResponseFrames(Optional<ResponseBuffers> buffers) {
        this.buffers = buffers;
    }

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
     * @return the response; null if its end has not arrived yet
     */
    ByteBuffer next(ByteBuffer in, int bytesMax) throws BadSizeException {
        if (body == null && !begin(in, bytesMax)) {
            return null;
        }
        take(in);
        if (!body.hasRemaining() && body.limit() < size) {
            body = Bytes.allocate(size).put(body.flip());
            take(in);
        }
        if (body.position() < size) {
            return null;
        }
        ByteBuffer whole = body.flip();
        end();
        return whole;
    }

    /**
     * The place for the rest of a large response, so that a socket can read into it without a copy. The caller sets the
     * limit to the bytes that it has read, and passes this very buffer to {@link #next}.
     *
     * @return null if the next bytes need another buffer
     */
    ByteBuffer awaitedBytes() {
        awaited = body != null && body.isDirect() ? body.slice() : null;
        return awaited;
    }

    /** Returns the action that frees the last result of {@link #next}. */
    Runnable freeing(ByteBuffer response) {
        return isKept(size) ? () -> buffers.orElseThrow().giveBack(response) : Outcome.Answered.NOTHING_TO_FREE;
    }

    /** Drops an incomplete response. */
    void end() {
        awaited = null;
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
        body = isKept(size) ? buffers.orElseThrow().take(size) : Bytes.allocate(Math.min(size, BEGINNING_BYTES_MAX));
        return true;
    }

    private boolean isKept(int responseBytes) {
        return buffers.isPresent() && ResponseBuffers.isKept(responseBytes);
    }

    @SuppressWarnings("ReferenceEquality")
    private void take(ByteBuffer in) {
        if (in == awaited) {
            body.position(body.position() + in.remaining());
            in.position(in.limit());
        } else {
            copy(in, body);
        }
        awaited = null;
    }

    private static void copy(ByteBuffer from, ByteBuffer to) {
        int count = Math.min(from.remaining(), to.remaining());
        to.put(to.position(), from, from.position(), count);
        to.position(to.position() + count);
        from.position(from.position() + count);
    }
}
