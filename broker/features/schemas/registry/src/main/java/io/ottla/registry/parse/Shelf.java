package io.ottla.registry.parse;

import io.ottla.registry.format.Footprint;
import io.ottla.registry.format.InvalidSchemaException;
import io.ottla.registry.format.ParsedSchema;
import java.lang.ref.Reference;
import java.lang.ref.SoftReference;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;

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

    /**
     * Keeps a slot's schema from the collector.
     *
     * @param lastUse its key in {@link #byUse}
     */
    private record Kept(Job job, Slot slot, ParsedSchema schema, AtomicLong lastUse) {}

    private final long bytesMax;
    private final Map<Job, Kept> slots = new ConcurrentHashMap<>();
    private final NavigableMap<Long, Kept> byUse = new ConcurrentSkipListMap<>();
    private final AtomicLong uses = new AtomicLong();
    private final AtomicLong bytes = new AtomicLong();

    Shelf(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    Optional<Slot> find(Job job) {
        Kept kept = slots.get(job);
        if (kept == null) {
            return Optional.empty();
        }
        // Only the thread that takes the entry out puts it back. An eviction may have taken it first.
        if (byUse.remove(kept.lastUse().get()) != null) {
            enqueue(kept);
        }
        return Optional.of(kept.slot());
    }

    private void enqueue(Kept kept) {
        long use = uses.incrementAndGet();
        kept.lastUse().set(use);
        byUse.put(use, kept);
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

    private Slot put(Job job, ParsedSchema schema, Slot slot) {
        makeRoom(slot.bytes);
        Kept kept = new Kept(job, slot, schema, new AtomicLong());
        Kept ofOtherThread = slots.putIfAbsent(job, kept);
        if (ofOtherThread != null) {
            return ofOtherThread.slot();
        }
        bytes.addAndGet(slot.bytes);
        enqueue(kept);
        return slot;
    }

    private void makeRoom(long needed) {
        while (bytes.get() + needed > bytesMax) {
            Map.Entry<Long, Kept> oldest = byUse.pollFirstEntry();
            if (oldest == null) {
                return;
            }
            slots.remove(oldest.getValue().job());
            bytes.addAndGet(-oldest.getValue().slot().bytes);
        }
    }
}
