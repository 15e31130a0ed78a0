package io.ottla.placement;

/**
 * Notices a key's record that follows a newer record of that key, so that a copy would end with the key's old value.
 * Offsets tell the order within a partition, and timestamps the order between partitions. Each slot remembers the last
 * key that fell into it, so a key is missed if millions of other keys lie between its records.
 */
public final class KeyOrder {
    private static final int SLOTS = 1 << 18;

    private final long[] fingerprints = new long[SLOTS];
    private final long[] timestampsMs = new long[SLOTS];
    private final long[] offsets = new long[SLOTS];
    private final int[] partitions = new int[SLOTS];

    /**
     * Notes a record, and tells if it may be older than the key's last record. Equal timestamps in two partitions leave
     * the order open, except for a tombstone, which a writer sends to several partitions at once.
     *
     * @param fingerprint stands for the key; see {@link Partitioner#fingerprintOf}
     */
    public boolean isLate(long fingerprint, int partition, long offset, long timestampMs, boolean isTombstone) {
        int slot = Long.hashCode(fingerprint) & (SLOTS - 1);
        boolean isLate = fingerprints[slot] == fingerprint
                && timestampMs <= timestampsMs[slot]
                && (partitions[slot] == partition
                        ? offset < offsets[slot]
                        : timestampMs < timestampsMs[slot] || !isTombstone);
        fingerprints[slot] = fingerprint;
        timestampsMs[slot] = timestampMs;
        offsets[slot] = offset;
        partitions[slot] = partition;
        return isLate;
    }
}
