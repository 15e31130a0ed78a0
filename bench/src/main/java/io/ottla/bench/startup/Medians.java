package io.ottla.bench.startup;

import java.util.List;

/** Computes medians. */
public final class Medians {
    private Medians() {}

    /** The median. For an even number of values, the mean of the two middle ones. */
    public static double of(List<Double> values) {
        if (values.isEmpty()) {
            throw new IllegalArgumentException("no values");
        }
        List<Double> sorted = values.stream().sorted().toList();
        int middle = sorted.size() / 2;
        return sorted.size() % 2 == 1 ? sorted.get(middle) : (sorted.get(middle - 1) + sorted.get(middle)) / 2;
    }
}
