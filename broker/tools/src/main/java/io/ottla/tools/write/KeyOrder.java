package io.ottla.tools.write;

/**
 * Notices a key whose record from one partition follows a newer record from another partition. If both go to the same
 * partition, the key ends with its older value. Each slot remembers the last key that fell into it.
 */
final class KeyOrder {
    private static final int SLOTS = 1 << 18;

    private final long[] keyHashes = new long[SLOTS];
    private final long[] timestampsMs = new long[SLOTS];
    private final int[] partitions = new int[SLOTS];

    /** Notes a record, and tells if it is older than the key's last record, which came from another partition. */
    boolean isLate(byte[] key, int partition, long timestampMs) {
        long hash = KeyFilter.hashOf(key);
        int slot = Long.hashCode(hash) & (SLOTS - 1);
        boolean isLate = keyHashes[slot] == hash && partitions[slot] != partition && timestampMs < timestampsMs[slot];
        keyHashes[slot] = hash;
        timestampsMs[slot] = timestampMs;
        partitions[slot] = partition;
        return isLate;
    }
}
