package io.ottla.broker.text.placement;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The default way in which a family of clients chooses the partition of a key. The families disagree on most keys. */
public enum Partitioner {
    MURMUR2("Java"),
    CRC32("librdkafka"),
    FNV1A("sarama");

    private static final int MURMUR_SEED = 0x9747b28c;
    private static final int MURMUR_FACTOR = 0x5bd1e995;
    private static final int FNV_OFFSET = 0x811c9dc5;
    private static final int FNV_PRIME = 0x01000193;

    private final String client;

    Partitioner(String client) {
        this.client = client;
    }

    /** Takes the name of the hash, such as "crc32", or of the client, such as "librdkafka". */
    public static Optional<Partitioner> named(String name) {
        return Stream.of(values())
                .filter(each ->
                        each.name().equalsIgnoreCase(name.replace("-", "")) || each.client.equalsIgnoreCase(name))
                .findAny();
    }

    /** Such as "crc32". */
    public String hashName() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Such as "crc32 (librdkafka)". */
    public String title() {
        return hashName() + " (" + client + ")";
    }

    public int partitionOf(byte[] key, int partitionCount) {
        return partitionOfHash(hashOf(key), partitionCount);
    }

    /** Each client gets rid of the hash's sign in its own way. */
    int partitionOfHash(int hash, int partitionCount) {
        return switch (this) {
            case MURMUR2 -> (hash & Integer.MAX_VALUE) % partitionCount;
            case CRC32 -> Integer.remainderUnsigned(hash, partitionCount);
            case FNV1A -> Math.abs(hash % partitionCount);
        };
    }

    public int hashOf(byte[] key) {
        return switch (this) {
            case MURMUR2 -> murmur2(key);
            case CRC32 -> crc32(key);
            case FNV1A -> fnv1a(key);
        };
    }

    /** Returns a hash of 64 bits, which tells keys apart. */
    public static long fingerprintOf(byte[] key) {
        return ((long) murmur2(key) << Integer.SIZE) | Integer.toUnsignedLong(crc32(key));
    }

    private static int murmur2(byte[] key) {
        // The algorithm reads whole words in little-endian order, and then the rest byte by byte.
        ByteBuffer words = ByteBuffer.wrap(key).order(ByteOrder.LITTLE_ENDIAN);
        int hash = MURMUR_SEED ^ key.length;
        while (words.remaining() >= Integer.BYTES) {
            int word = words.getInt() * MURMUR_FACTOR;
            hash = (hash * MURMUR_FACTOR) ^ ((word ^ (word >>> 24)) * MURMUR_FACTOR);
        }
        if (words.hasRemaining()) {
            for (int index = words.remaining() - 1; index >= 0; index--) {
                hash ^= (key[words.position() + index] & 0xFF) << (Byte.SIZE * index);
            }
            hash *= MURMUR_FACTOR;
        }
        hash = (hash ^ (hash >>> 13)) * MURMUR_FACTOR;
        return hash ^ (hash >>> 15);
    }

    private static int crc32(byte[] key) {
        var checksum = new java.util.zip.CRC32();
        checksum.update(key);
        return (int) checksum.getValue();
    }

    private static int fnv1a(byte[] key) {
        int hash = FNV_OFFSET;
        for (byte each : key) {
            hash = (hash ^ (each & 0xFF)) * FNV_PRIME;
        }
        return hash;
    }
}
