package io.ottla.storage.compaction;

import io.ottla.wire.io.HeapGarbage;
import java.nio.ByteBuffer;

/**
 * The last offset of each key, in a table that grows up to a limit. As in Kafka, keys are stored as hashes, so two keys with
 * the same hash of 128 bits would count as one. Owned by a {@link Compaction}.
 *
 * <pre>
 *   slot   0 first half of the hash   int64
 *          1 second half              int64
 *          2 offset + 1               int64   0: the slot is free
 * </pre>
 */
final class OffsetMap {
    /** Bytes for each key. */
    static final int SLOT_BYTES = 24;

    private static final int SLOT_LONGS = SLOT_BYTES / Long.BYTES;
    private static final int SLOTS_MAX = (Integer.MAX_VALUE - 16) / SLOT_LONGS;

    /** The table grows eightfold, so the old one adds little to the limit while both exist. */
    private static final int GROWTH_SHIFT = 3;

    private static final int SLOTS_MIN = 1_024;

    private final int slotsAtLimit;
    private final int keysMax;
    private final KeyHash hash;
    private long[] table;
    private int slots;
    /** The table is smaller than its limit by this power of two. */
    private int shift;

    private int keys;

    /**
     * Creates a map for {@code keysWanted} keys, or for fewer if {@code bytesMax} is too small.
     *
     * @param loadFactor how full the map may become, between 0 and 1
     */
    OffsetMap(KeyHash hash, long keysWanted, long bytesMax, double loadFactor) {
        this.hash = hash;
        long slotsMax = Math.min(SLOTS_MAX, Math.max(2, bytesMax / SLOT_BYTES));
        long slotsWanted = (long) Math.min((double) slotsMax, Math.ceil((keysWanted + 1) / loadFactor) + 1);
        this.slotsAtLimit = (int) Math.max(2, slotsWanted);
        this.keysMax = Math.max(1, Math.min(slotsAtLimit - 1, (int) (slotsAtLimit * loadFactor)));
        while (slotsAtLimit >> (shift + GROWTH_SHIFT) >= SLOTS_MIN) {
            shift += GROWTH_SHIFT;
        }
        this.slots = slotsAtLimit >> shift;
        this.table = new long[slots * SLOT_LONGS];
    }

    /**
     * Sets the last offset of a key. {@code offset} must be higher than in all earlier calls. Returns false when the
     * map is full and lacks the key.
     */
    boolean put(ByteBuffer key, long offset) {
        int at = find(key);
        if (table[at + 2] == 0) {
            if (keys == keysMax) {
                return false;
            }
            keys++;
            table[at] = hash.first();
            table[at + 1] = hash.second();
        }
        table[at + 2] = offset + 1;
        if (shift > 0 && keys > slots - slots / 4) {
            grow();
        }
        return true;
    }

    private void grow() {
        // The tables of earlier compactions were too large for the young generation.
        HeapGarbage.collectIfGrown();
        long[] old = table;
        shift -= GROWTH_SHIFT;
        slots = slotsAtLimit >> shift;
        table = new long[slots * SLOT_LONGS];
        for (int at = 0; at < old.length; at += SLOT_LONGS) {
            if (old[at + 2] != 0) {
                System.arraycopy(old, at, table, find(old[at], old[at + 1]), SLOT_LONGS);
            }
        }
    }

    /** The last offset of a key; -1 when it is unknown. */
    long get(ByteBuffer key) {
        return table[find(key) + 2] - 1;
    }

    int keys() {
        return keys;
    }

    double utilization() {
        return (double) keys / slotsAtLimit;
    }

    /** The index in {@link #table} of the key's slot, or of a free slot for the key. */
    private int find(ByteBuffer key) {
        hash.of(key);
        return find(hash.first(), hash.second());
    }

    private int find(long first, long second) {
        int slot = (int) Math.unsignedMultiplyHigh(first, slots);
        int at = slot * SLOT_LONGS;
        while (table[at + 2] != 0 && (table[at] != first || table[at + 1] != second)) {
            slot = slot + 1 == slots ? 0 : slot + 1;
            at = slot * SLOT_LONGS;
        }
        return at;
    }
}
