package io.ottla.registry.parse;

import io.ottla.registry.format.InvalidSchemaException;
import io.ottla.registry.format.ParsedSchema;
import java.util.Optional;

/**
 * The heap of all parsed schemas. Only its two shelves hold them, and their users get a {@link Handle}.
 *
 * <p>Small schemas are parsed and used by any number of threads. Large ones are parsed and used by one thread at a
 * time, so beside their shelf there is at most the one that is being compared with another.
 */
final class ParsedHeap {
    private static final int SHARE_OF_SMALL_SCHEMA = 128;
    private static final int SHARE_OF_SMALL_SHELF = 16;
    private static final int SHARE_OF_LARGE_SHELF = 8;

    /** Does something with a schema, and keeps no reference to it. */
    interface Use<T, E extends Exception> {
        T of(ParsedSchema schema) throws E;
    }

    private final long heapBytes;
    private final Shelf small;
    private final Shelf large;
    private final Object turnOfLarge = new Object();

    ParsedHeap(long heapBytes) {
        this.heapBytes = heapBytes;
        small = new Shelf(heapBytes / SHARE_OF_SMALL_SHELF);
        large = new Shelf(newBytesMax());
    }

    /** The most that a new schema may need. */
    long newBytesMax() {
        return heapBytes / SHARE_OF_LARGE_SHELF;
    }

    /** The most that a stored schema may need. A node with more heap, or another registry, may have accepted it. */
    long storedBytesMax() {
        return heapBytes / 4 * 3;
    }

    /** Empty if the schema needs more than {@code bytesMax}. */
    Optional<Handle> parse(Job job, long bytesMax) throws InvalidSchemaException {
        try {
            Shelf.Slot slot = take(job, bytesMax);
            return slot.bytes() > bytesMax ? Optional.empty() : Optional.of(new Handle(this, job, slot));
        } catch (NoRoomException tooLarge) {
            return Optional.empty();
        }
    }

    private Shelf.Slot take(Job job, long bytesMax) throws InvalidSchemaException {
        Optional<Shelf.Slot> kept = large.find(job);
        try {
            return kept.isPresent() ? kept.get() : small.take(job, smallBytesMax());
        } catch (NoRoomException isLarge) {
            synchronized (turnOfLarge) {
                return large.take(job, bytesMax);
            }
        }
    }

    /** Parses a schema again after its eviction. The caller is within {@link #inTurn}. */
    Shelf.Slot restore(Job job, long bytes) {
        try {
            return (bytes > smallBytesMax() ? large : small).take(job, Long.MAX_VALUE);
        } catch (InvalidSchemaException invalid) {
            throw new IllegalStateException("The schema was parsed once already", invalid);
        }
    }

    /** Waits, if the schema is large, until no other thread has a large one in use. */
    <T, E extends Exception> T inTurn(Handle handle, Use<T, E> use) throws E {
        if (handle.bytes() <= smallBytesMax()) {
            return use.of(handle.restored());
        }
        synchronized (turnOfLarge) {
            return use.of(handle.restored());
        }
    }

    private long smallBytesMax() {
        return heapBytes / SHARE_OF_SMALL_SCHEMA;
    }
}
