package io.ottla.broker.metrics.traffic;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Sums amounts by their source, and forgets small sources when there are too many. This is the summary of Misra and
 * Gries, for several measures at once, such as bytes and requests. For use by one thread.
 *
 * <p>A source's sum is never too high. It is too low by at most {@code 2 * measures / capacity} of the total. So a source
 * with a larger share of any measure is always found, however many small sources there are.
 */
public final class HeavySources<S> {
    private final int capacity;
    private final int measures;
    private final BiConsumer<S, Count> whenForgotten;
    private final Map<S, Count> counts = new LinkedHashMap<>();

    /** The sums of one source. A caller may keep this object to save look-ups, until it {@link #isForgotten}. */
    public static final class Count {
        private final double[] sums;

        /** The part of each sum that evictions have not taken. A source without any credit is forgotten. */
        private final double[] credits;

        private boolean isForgotten;

        private Count(int measures) {
            sums = new double[measures];
            credits = new double[measures];
        }

        public void add(int measure, double amount) {
            sums[measure] += amount;
            credits[measure] += amount;
        }

        public double sum(int measure) {
            return sums[measure];
        }

        public boolean isForgotten() {
            return isForgotten;
        }

        /** Takes the charges from the credits, and tells if any credit is left. */
        private boolean survives(double[] charges) {
            boolean hasCredit = false;
            for (int measure = 0; measure < charges.length; measure++) {
                credits[measure] = Math.max(0, credits[measure] - charges[measure]);
                hasCredit |= credits[measure] > 0;
            }
            return hasCredit;
        }
    }

    /**
     * @param capacity the most sources to remember
     * @param whenForgotten gets the last sums of each source that is evicted
     */
    public HeavySources(int capacity, int measures, BiConsumer<S, Count> whenForgotten) {
        this.capacity = capacity;
        this.measures = measures;
        this.whenForgotten = whenForgotten;
    }

    /** Returns the sums of a source. A new source may evict others. */
    public Count countOf(S source) {
        Count count = counts.get(source);
        if (count == null) {
            if (counts.size() == capacity) {
                evict();
            }
            count = new Count(measures);
            counts.put(source, count);
        }
        return count;
    }

    /** Keeps at most half of the sources. Each measure has an equal part of these places. */
    private void evict() {
        double[] charges = new double[measures];
        Arrays.setAll(charges, this::highestCreditWithoutPlace);
        counts.entrySet().removeIf(entry -> {
            Count count = entry.getValue();
            count.isForgotten = !count.survives(charges);
            if (count.isForgotten) {
                whenForgotten.accept(entry.getKey(), count);
            }
            return count.isForgotten;
        });
    }

    private double highestCreditWithoutPlace(int measure) {
        double[] credits = counts.values().stream()
                .mapToDouble(count -> count.credits[measure])
                .toArray();
        Arrays.sort(credits);
        return credits[capacity - 1 - capacity / (2 * measures)];
    }

    public void forEach(BiConsumer<S, Count> reader) {
        counts.forEach(reader);
    }

    /** Forgets all sources, without a call of {@code whenForgotten}. */
    public void clear() {
        counts.values().forEach(count -> count.isForgotten = true);
        counts.clear();
    }
}
