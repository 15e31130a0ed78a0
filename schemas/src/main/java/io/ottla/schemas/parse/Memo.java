package io.ottla.schemas.parse;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Keeps results that can be computed again, in two generations. When the young one is full, the old one is dropped.
 * Any thread may use it. A race only loses an entry.
 */
final class Memo<K, V> {
    private final long generationWeightMax;
    private final AtomicLong youngWeight = new AtomicLong();
    private volatile Map<K, V> young = new ConcurrentHashMap<>();
    private volatile Map<K, V> old = new ConcurrentHashMap<>();

    Memo(long generationWeightMax) {
        this.generationWeightMax = generationWeightMax;
    }

    Optional<V> find(K key, long weight) {
        V value = young.get(key);
        if (value == null) {
            value = old.get(key);
            if (value != null) {
                put(key, value, weight);
            }
        }
        return Optional.ofNullable(value);
    }

    void put(K key, V value, long weight) {
        if (youngWeight.addAndGet(weight) > generationWeightMax) {
            youngWeight.set(weight);
            old = young;
            young = new ConcurrentHashMap<>();
        }
        young.put(key, value);
    }
}
