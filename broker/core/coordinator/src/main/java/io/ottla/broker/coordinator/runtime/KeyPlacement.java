package io.ottla.broker.coordinator.runtime;

/**
 * Maps keys to partitions of an internal topic. All versions of Ottla and Apache Kafka must use the same mapping.
 * Otherwise, a group would lose its committed offsets after an upgrade.
 */
public final class KeyPlacement {
    private KeyPlacement() {}

    /**
     * The key's absolute hash modulo the number of partitions. {@link Integer#MIN_VALUE}, which has no absolute value,
     * counts as 0.
     */
    public static int partitionOf(String key, int partitionCount) {
        int hash = key.hashCode();
        return hash == Integer.MIN_VALUE ? 0 : Math.abs(hash) % partitionCount;
    }
}
