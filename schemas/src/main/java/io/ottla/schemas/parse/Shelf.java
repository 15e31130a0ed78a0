package io.ottla.schemas.parse;

import io.ottla.schemas.format.Footprint;
import io.ottla.schemas.format.InvalidSchemaException;
import io.ottla.schemas.format.ParsedSchema;
import java.lang.ref.Reference;
import java.lang.ref.SoftReference;
import java.util.LinkedHashMap;
import java.util.Optional;

/**
 * Keeps the parsed schemas that were asked for last, up to a number of bytes. The newest one stays even if it is larger.
 * Any thread may use it.
 */
final class Shelf {
    /** A parsed schema. After its eviction, a user who holds the slot has the schema only while the heap has room. */
    static final class Slot {
        private final long bytes;
        private final Reference<ParsedSchema> schema;

        private Slot(ParsedSchema schema, long bytes) {
            this.schema = new SoftReference<>(schema);
            this.bytes = bytes;
        }

        long bytes() {
            return bytes;
        }

        /** Returns null once the schema is evicted and the heap has needed its memory. */
        ParsedSchema schema() {
            return schema.get();
        }

        /** Does what the collector does to an evicted schema when the heap is short. */
        void release() {
            schema.clear();
        }
    }

    /** Keeps a slot's schema from the collector. */
    private record Kept(Slot slot, ParsedSchema schema) {}

    private final long bytesMax;
    private final LinkedHashMap<Job, Kept> slots = new LinkedHashMap<>(16, 0.75f, true);
    private long bytes;

    Shelf(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    synchronized Optional<Slot> find(Job job) {
        return Optional.ofNullable(slots.get(job)).map(Kept::slot);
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
        return put(job, schema, new Slot(schema, footprint.bytes()));
    }

    private synchronized Slot put(Job job, ParsedSchema schema, Slot slot) {
        makeRoom(slot.bytes);
        Kept ofOtherThread = slots.putIfAbsent(job, new Kept(slot, schema));
        if (ofOtherThread != null) {
            return ofOtherThread.slot();
        }
        bytes += slot.bytes;
        return slot;
    }

    private synchronized void makeRoom(long needed) {
        while (bytes + needed > bytesMax && !slots.isEmpty()) {
            bytes -= slots.pollFirstEntry().getValue().slot().bytes;
        }
    }
}
