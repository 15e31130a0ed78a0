package io.ottla.schemas.parse;

import io.ottla.schemas.format.Footprint;
import io.ottla.schemas.format.InvalidSchemaException;
import io.ottla.schemas.format.ParsedSchema;
import java.util.LinkedHashMap;
import java.util.Optional;

/**
 * Keeps the parsed schemas that were asked for last, up to a number of bytes. The newest one stays even if it is larger.
 * Any thread may use it.
 */
final class Shelf {
    /** A parsed schema. It is empty after its eviction, so a user who holds it holds no memory. */
    static final class Slot {
        private final long bytes;
        private volatile ParsedSchema schema;

        private Slot(ParsedSchema schema, long bytes) {
            this.schema = schema;
            this.bytes = bytes;
        }

        long bytes() {
            return bytes;
        }

        /** Returns null after the eviction. */
        ParsedSchema schema() {
            return schema;
        }
    }

    private final long bytesMax;
    private final LinkedHashMap<Job, Slot> slots = new LinkedHashMap<>(16, 0.75f, true);
    private long bytes;

    Shelf(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    synchronized Optional<Slot> find(Job job) {
        return Optional.ofNullable(slots.get(job));
    }

    /**
     * Returns the job's result, and parses only if it is not kept. Older schemas make room while the parse grows.
     *
     * @throws NoRoomException if a parse needs more than {@code footprintMax}
     */
    Slot take(Job job, long footprintMax) throws InvalidSchemaException {
        Optional<Slot> kept = find(job);
        if (kept.isPresent()) {
            return kept.get();
        }
        Footprint footprint = new Footprint(needed -> {
            if (needed > footprintMax) {
                throw new NoRoomException();
            }
            makeRoom(needed);
        });
        ParsedSchema schema = job.run(footprint);
        return put(job, new Slot(schema, footprint.bytes()));
    }

    private synchronized Slot put(Job job, Slot slot) {
        makeRoom(slot.bytes);
        Slot ofOtherThread = slots.putIfAbsent(job, slot);
        if (ofOtherThread != null) {
            return ofOtherThread;
        }
        bytes += slot.bytes;
        return slot;
    }

    private synchronized void makeRoom(long needed) {
        while (bytes + needed > bytesMax && !slots.isEmpty()) {
            Slot oldest = slots.pollFirstEntry().getValue();
            oldest.schema = null;
            bytes -= oldest.bytes;
        }
    }
}
