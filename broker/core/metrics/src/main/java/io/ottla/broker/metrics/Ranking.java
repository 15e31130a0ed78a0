package io.ottla.broker.metrics;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToDoubleFunction;

/**
 * Chooses the items that get time series of their own in the metrics. An item is a topic, or the lag of a group. For
 * use by one thread.
 *
 * @param <K> the key of an item. Among equal weights, smaller keys are chosen first
 */
public final class Ranking<K extends Comparable<K>> {
    /** The label of the one series that all other items share. */
    public static final String OTHERS = "(other)";

    /** Multiplies the weight of an item that was chosen last time. So items of similar weight do not take turns. */
    private static final double LEAD = 2;

    private final int max;
    private Set<K> chosen = Set.of();

    /** @param max how many items are chosen by each weight, for example by size */
    public Ranking(int max) {
        this.max = max;
    }

    /** Chooses the heaviest items by each of {@code weights}, for example the largest and the oldest lags. */
    public <V> Set<K> choose(Map<K, V> all, List<ToDoubleFunction<V>> weights) {
        Set<K> next = new HashSet<>();
        if (all.size() <= max) {
            next.addAll(all.keySet());
        } else {
            weights.forEach(weight -> next.addAll(first(all, weight)));
        }
        chosen = next;
        return next;
    }

    private <V> List<K> first(Map<K, V> all, ToDoubleFunction<V> weight) {
        Map<K, Double> ranks = new HashMap<>();
        all.forEach((key, value) -> ranks.put(key, weight.applyAsDouble(value) * (chosen.contains(key) ? LEAD : 1)));
        return ranks.entrySet().stream()
                .sorted(Map.Entry.<K, Double>comparingByValue(Comparator.reverseOrder())
                        .thenComparing(Map.Entry.comparingByKey()))
                .limit(max)
                .map(Map.Entry::getKey)
                .toList();
    }
}
