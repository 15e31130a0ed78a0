package io.ottla.tools.write;

import java.util.BitSet;

/**
 * A set of keys with their partitions, in at most 16 MB. It is a Bloom filter, so it never misses a member. With ten
 * million members, it takes one in 200 other pairs for a member.
 */
final class KeyFilter {
    private static final int INDEX_BITS = 27;
    private static final int PROBES = 4;

    private BitSet bits = new BitSet(0);

    void add(long keyHash, int partition) {
        if (bits.size() == 0) {
            bits = new BitSet(1 << INDEX_BITS);
        }
        for (int probe = 0; probe < PROBES; probe++) {
            bits.set(indexOf(keyHash, partition, probe));
        }
    }

    boolean mayHave(long keyHash, int partition) {
        for (int probe = 0; probe < PROBES; probe++) {
            if (!bits.get(indexOf(keyHash, partition, probe))) {
                return false;
            }
        }
        return true;
    }

    /** The factor is 2^64 divided by the golden ratio, which spreads neighbouring numbers. */
    private static int indexOf(long keyHash, int partition, int probe) {
        long factor = 0x9e3779b97f4a7c15L;
        long mixed = (keyHash + ((long) partition * PROBES + probe) * factor) * factor;
        return (int) (((mixed ^ (mixed >>> Integer.SIZE)) * factor) >>> (Long.SIZE - INDEX_BITS));
    }
}
