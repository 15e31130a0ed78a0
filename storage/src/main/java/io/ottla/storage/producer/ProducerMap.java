package io.ottla.storage.producer;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The states of a partition's producers, by id. The latest writers are objects, and all others are {@linkplain
 * PackedProducers packed}. Owned by one {@link ProducerStateTable}.
 */
final class ProducerMap {
    /** The heap of an unpacked producer with all its remembered batches. */
    static final int ACTIVE_BYTES = 384;
    /** Counted on top for a packed producer, since a snapshot, a cut or a move may hold a second copy. */
    private static final int SPARE_BYTES = 24;

    private static final int ACTIVE_MAX = 512;
    private static final int CROWDED_ACTIVE_MAX = 8;

    /** Created for the first writer, since most partitions of a large broker are idle. */
    private Map<Long, ProducerState> active = Collections.emptyMap();
    /** May have outdated states of the active producers. */
    private PackedProducers packed = PackedProducers.NONE;

    private int size;

    /** Returns the producer's state, or null. It may be a copy. */
    ProducerState get(long producerId) {
        ProducerState state = active.get(producerId);
        return state == null ? packed.find(producerId) : state;
    }

    /** Returns the producer's state for a change, and adds the producer if it is new. */
    ProducerState edit(long producerId) {
        ProducerState state = active.get(producerId);
        if (state == null) {
            state = packed.find(producerId);
            if (state == null) {
                state = new ProducerState(producerId);
                size++;
            }
            active = active.isEmpty() ? new HashMap<>() : active;
            active.put(producerId, state);
        }
        return state;
    }

    void put(ProducerState state) {
        edit(state.producerId());
        active.put(state.producerId(), state);
    }

    void remove(long producerId) {
        boolean wasActive = active.remove(producerId) != null;
        boolean wasPacked = packed.find(producerId) != null;
        if (wasPacked) {
            packed = packed.without(page -> page.lastId >= producerId, state -> state.producerId() == producerId, 1);
        }
        size -= wasActive || wasPacked ? 1 : 0;
    }

    /** See {@link PackedProducers#without}. */
    void removeIf(Predicate<ProducerPage> searched, Predicate<ProducerState> removed, int pagesMax) {
        replaceBy(all().without(searched, removed, pagesMax));
    }

    /** Packs the active producers if they are many. Each packing visits all pages, so a large map waits for more. */
    void packIfDue(boolean isCrowded) {
        if (active.size() > (isCrowded ? CROWDED_ACTIVE_MAX : ACTIVE_MAX) + packed.pageCount() / 16) {
            pack();
        }
    }

    void pack() {
        replaceBy(all());
    }

    /** All producers as they are now. Later changes of the map leave the result as it is. */
    PackedProducers all() {
        return packed.with(active.values());
    }

    void replaceBy(PackedProducers producers) {
        active = Collections.emptyMap();
        packed = producers;
        size = producers.size();
    }

    int size() {
        return size;
    }

    long heapBytes() {
        return (long) ACTIVE_BYTES * active.size() + packed.heapBytes() + (long) SPARE_BYTES * packed.size();
    }
}
