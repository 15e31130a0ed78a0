package io.ottla.registry.format;

import java.util.function.LongConsumer;

/**
 * Counts the heap that one parse needs. A format counts each part before it builds it, since the length of a text says
 * little: one character may become hundreds of bytes. Owned by the parse's thread.
 */
public final class Footprint {
    private final LongConsumer room;
    private long keptBytes;
    private long borrowedBytes;
    private long borrowedBytesMax;

    /** @param room gets {@link #bytes} after each count, and throws to end the parse */
    public Footprint(LongConsumer room) {
        this.room = room;
    }

    /** For work that repeats a part of a parse, whose footprint has room for it. */
    public static Footprint unlimited() {
        return new Footprint(bytes -> {});
    }

    /** Counts memory that the parsed schema holds, at once or after its first records. */
    public void keep(long bytes) {
        keptBytes += bytes;
        room.accept(bytes());
    }

    /** Counts memory that only the parse needs, or the printing of its result. */
    public void borrow(long bytes) {
        borrowedBytes += bytes;
        borrowedBytesMax = Math.max(borrowedBytesMax, borrowedBytes);
        room.accept(bytes());
    }

    public long borrowedBytes() {
        return borrowedBytes;
    }

    /** Frees all that was borrowed since {@link #borrowedBytes} returned this number. */
    public void giveBackTo(long earlierBorrowedBytes) {
        borrowedBytes = earlierBorrowedBytes;
    }

    /** The most that is needed at one time. */
    public long bytes() {
        return keptBytes + borrowedBytesMax;
    }
}
