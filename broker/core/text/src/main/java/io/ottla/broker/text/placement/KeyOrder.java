package io.ottla.broker.text.placement;

/**
 * Notices a key's record that follows a newer record of that key, so that a copy would end with the key's old value.
 * Offsets tell the order within a partition, and timestamps the order between partitions. The table grows up to a limit, and
 * then forgets some keys.
 */
public final class KeyOrder {
    private static final int SLOT_BYTES = 3 * Long.BYTES + Integer.BYTES;
    private static final int SLOTS_MIN = 1 << 10;
    private static final int GROWTH = 4;
    private static final int HEAP_SHARE = 6;

    /** A key lies in one of this many slots in a row. */
    private static final int PROBES_MAX = 32;

    private final int slotsMax;
    private long[] fingerprints = new long[SLOTS_MIN];
    private long[] timestampsMs = new long[SLOTS_MIN];
    private long[] offsets = new long[SLOTS_MIN];
    private int[] partitions = new int[SLOTS_MIN];

    /** @param heapBytes the size of the heap, of which the table takes at most a sixth */
    public KeyOrder(long heapBytes) {
        slotsMax = Integer.highestOneBit(Math.clamp(heapBytes / HEAP_SHARE / SLOT_BYTES, SLOTS_MIN, 1 << 28));
    }

    /**
     * Notes a record, and tells if it may be older than the key's last record. Equal timestamps in two partitions leave
     * the order open, except for a tombstone, which a writer sends to several partitions at once.
     *
     * @param fingerprint stands for the key; see {@link Partitioner#fingerprintOf}
     */
    public boolean isLate(long fingerprint, int partition, long offset, long timestampMs, boolean isTombstone) {
        int slot = slotOf(fingerprint);
        while (fingerprints[slot] != fingerprint && fingerprints[slot] != 0 && fingerprints.length < slotsMax) {
            grow();
            slot = slotOf(fingerprint);
        }
        boolean isLate = fingerprints[slot] == fingerprint
                && timestampMs <= timestampsMs[slot]
                && (partitions[slot] == partition
                        ? offset < offsets[slot]
                        : timestampMs < timestampsMs[slot] || !isTombstone);
        put(slot, fingerprint, partition, offset, timestampMs);
        return isLate;
    }

    private void grow() {
        long[] formerFingerprints = fingerprints;
        long[] formerTimestampsMs = timestampsMs;
        long[] formerOffsets = offsets;
        int[] formerPartitions = partitions;
        int slots = Math.min(slotsMax, fingerprints.length * GROWTH);
        fingerprints = new long[slots];
        timestampsMs = new long[slots];
        offsets = new long[slots];
        partitions = new int[slots];
        for (int at = 0; at < formerFingerprints.length; at++) {
            long fingerprint = formerFingerprints[at];
            if (fingerprint != 0) {
                put(slotOf(fingerprint), fingerprint, formerPartitions[at], formerOffsets[at], formerTimestampsMs[at]);
            }
        }
    }

    private void put(int slot, long fingerprint, int partition, long offset, long timestampMs) {
        fingerprints[slot] = fingerprint;
        timestampsMs[slot] = timestampMs;
        offsets[slot] = offset;
        partitions[slot] = partition;
    }

    /** Returns the key's slot, or a free one, or else the slot of a key to forget. */
    private int slotOf(long fingerprint) {
        int mask = fingerprints.length - 1;
        int first = Long.hashCode(fingerprint) & mask;
        for (int probe = 0; probe < PROBES_MAX; probe++) {
            int slot = (first + probe) & mask;
            if (fingerprints[slot] == fingerprint || fingerprints[slot] == 0) {
                return slot;
            }
        }
        return first;
    }
}
