package io.ottla.broker.net.frame;

/**
 * Grants memory for frames. A large frame first gets memory for its beginning. After the beginning has arrived, the
 * frame gets memory for its rest. So a client cannot take much memory by only announcing large frames. Small frames
 * have no rest. Belongs to one connection, and is called on its I/O loop.
 */
public interface FrameMemory {
    /** The largest part of a frame that gets memory before any of its bytes have arrived. */
    int TRUSTED_BYTES = 1 << 20;

    static int beginningOf(int frameBytes) {
        return Math.min(frameBytes, TRUSTED_BYTES);
    }

    static int restOf(int frameBytes) {
        return frameBytes - beginningOf(frameBytes);
    }

    /** Takes memory for the beginning of a frame. Returns false when memory is short. The caller tries again later. */
    boolean takeBeginning(int frameBytes);

    /**
     * Takes memory for the rest of a frame whose beginning has arrived. Returns false when memory is short. The caller
     * tries again later.
     */
    boolean takeRest(int frameBytes);

    /** Frees the memory of a frame. {@code bytes} is all that the frame has taken. */
    void giveBack(int bytes);
}
