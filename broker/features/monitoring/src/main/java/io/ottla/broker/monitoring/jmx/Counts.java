package io.ottla.broker.monitoring.jmx;

import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** Counts by key. The first count of a key makes its bean appear, as in Kafka. Any thread may count. */
final class Counts<K> {
    private final ConcurrentMap<K, LongAdder> sums = new ConcurrentHashMap<>();
    private final Function<K, LongAdder> first;

    /** @param show registers the bean for the sum of a new key */
    Counts(BiConsumer<K, LongSupplier> show) {
        this.first = key -> {
            LongAdder sum = new LongAdder();
            show.accept(key, sum::sum);
            return sum;
        };
    }

    void add(K key, long amount) {
        // A plain look-up never waits for another thread.
        LongAdder sum = sums.get(key);
        (sum != null ? sum : sums.computeIfAbsent(key, first)).add(amount);
    }
}
