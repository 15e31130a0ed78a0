package io.ottla.registry.parse;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Keeps results that can be computed again, in two generations. When the young one is full, the old one is dropped.
 * Any thread may use it. A race only loses an entry.
 */
final class Memo<K, V> {
    private final long generationSizeMax;
    private final AtomicLong youngSize = new AtomicLong();
    private volatile Map<K, V> young = new ConcurrentHashMap<>();
    private volatile Map<K, V> old = new ConcurrentHashMap<>();

    Memo(long generationSizeMax) {
        this.generationSizeMax = generationSizeMax;
    }

    Optional<V> find(K key) {
        V value = young.get(key);
        if (value == null) {
            value = old.get(key);
            if (value != null) {
                put(key, value);
            }
        }
        return Optional.ofNullable(value);
    }

    void put(K key, V value) {
        if (youngSize.incrementAndGet() > generationSizeMax) {
            youngSize.set(1);
            old = young;
            young = new ConcurrentHashMap<>();
        }
        young.put(key, value);
    }
}
