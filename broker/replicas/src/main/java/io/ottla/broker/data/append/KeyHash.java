package io.ottla.broker.data.append;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Chooses the partition for a key as Kafka's producers do, so that all messages with the key are in one partition. The
 * hash is murmur2, of 32 bits, with Kafka's seed.
 */
public final class KeyHash {
    private static final int SEED = 0x9747b28c;
    private static final int FACTOR = 0x5bd1e995;
    private static final int SHIFT = 24;
    private static final int LAST_SHIFT = 15;
    private static final int MIDDLE_SHIFT = 13;

    private KeyHash() {}

    public static int partition(byte[] key, int partitions) {
        return (murmur2(key) & Integer.MAX_VALUE) % partitions;
    }

    static int murmur2(byte[] key) {
        // The algorithm reads whole words in little-endian order, and then the rest byte by byte.
        ByteBuffer words = ByteBuffer.wrap(key).order(ByteOrder.LITTLE_ENDIAN);
        int hash = SEED ^ key.length;
        while (words.remaining() >= Integer.BYTES) {
            int word = words.getInt() * FACTOR;
            hash = (hash * FACTOR) ^ ((word ^ (word >>> SHIFT)) * FACTOR);
        }
        if (words.hasRemaining()) {
            for (int index = words.remaining() - 1; index >= 0; index--) {
                hash ^= (key[words.position() + index] & 0xFF) << (Byte.SIZE * index);
            }
            hash *= FACTOR;
        }
        hash = (hash ^ hash >>> MIDDLE_SHIFT) * FACTOR;
        return hash ^ hash >>> LAST_SHIFT;
    }
}
