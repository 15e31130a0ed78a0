package io.ottla.broker.peer;

import io.ottla.wire.io.DirectMemory;
import java.nio.ByteBuffer;

/**
 * The memory for the large responses of one connection. After {@link #free}, the next response uses the same buffer
 * again. New memory would be slow, since the kernel clears it first. Owned by the {@link ResponseFrames} of the
 * connection.
 */
final class ResponseMemory {
    /** Smaller responses get a buffer each, on the heap. */
    static final int BYTES_MIN = 16 << 10;

    /** Larger responses are rare, so no memory is kept for them. A follower that catches up gets about 10 MiB at once. */
    static final int BYTES_MAX = 16 << 20;
    /** A larger buffer is given up after {@link #SMALLER_RESPONSES_MAX} responses in a row that do not need it. */
    private static final int LASTING_BYTES_MAX = 4 << 20;

    static final int SMALLER_RESPONSES_MAX = 64;

    private ByteBuffer last;
    private boolean isReused;
    private boolean isFree;
    private int smallerResponses;

    /** Lets new responses overwrite the last one. Call this only when nothing reads it any more. */
    void free() {
        isReused = true;
        isFree = true;
    }

    /** Keeps no memory for the next response. The earlier responses can still be read. */
    void drop() {
        last = null;
    }

    /**
     * Returns a buffer of {@code size} bytes. Returns null for a size outside of the limits. Also returns null before
     * the first {@link #free}. Many connections never call {@code free}. A buffer kept for them would have no use.
     */
    ByteBuffer take(int size) {
        if (!isFree) {
            // The earlier response may be in use for long, and a later call of free does not mean it.
            drop();
        }
        if (last != null && last.capacity() > LASTING_BYTES_MAX && size <= LASTING_BYTES_MAX) {
            smallerResponses++;
        } else {
            smallerResponses = 0;
        }
        if (smallerResponses == SMALLER_RESPONSES_MAX) {
            drop();
        }
        if (!isReused || size < BYTES_MIN || size > BYTES_MAX) {
            return null;
        }
        if (last == null || last.capacity() < size) {
            last = DirectMemory.allocate(Integer.highestOneBit(size - 1) << 1);
        }
        isFree = false;
        return last.slice(0, size);
    }
}
