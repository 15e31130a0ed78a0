package io.ottla.bench.compare;

import java.io.IOException;
import java.util.Optional;

/**
 * Finds the highest rate that a cluster carries. It goes up or down in growing strides until one rate has passed and one
 * has failed, and then halves the gap. A rate has two attempts, since one pause of the machine would mislead all later steps.
 */
final class RateSearch {
    /** A rate that is at most so many times the result has failed. */
    static final double PRECISION = 1.1;

    static final double WIDEST_STRIDE = 2;
    static final double LOWEST_RATE = 1;

    private static final double ROUNDING = 1e-9;

    private RateSearch() {}

    /** Offers a rate, and returns its values if the cluster has carried it. */
    interface Attempt<T> {
        Optional<T> at(double rate) throws IOException, InterruptedException;
    }

    /**
     * Returns the values of the highest rate; empty if even the lowest one fails.
     *
     * @param firstStride a factor, from {@link #PRECISION} for a good guess to {@link #WIDEST_STRIDE}
     */
    static <T> Optional<T> from(double guess, double firstStride, Attempt<T> attempt)
            throws IOException, InterruptedException {
        Optional<T> best = Optional.empty();
        double passed = 0;
        double failed = Double.POSITIVE_INFINITY;
        double rate = guess;
        double stride = firstStride;
        while (failed > Math.max(LOWEST_RATE, passed * PRECISION + ROUNDING)) {
            Optional<T> values = attempt.at(rate);
            if (values.isEmpty()) {
                values = attempt.at(rate);
            }
            if (values.isPresent()) {
                best = values;
                passed = rate;
            } else {
                failed = rate;
            }
            if (best.isEmpty()) {
                rate = Math.max(LOWEST_RATE, failed / stride);
            } else {
                rate = Double.isInfinite(failed) ? passed * stride : Math.sqrt(passed * failed);
            }
            stride = Math.min(WIDEST_STRIDE, stride * stride);
        }
        return best;
    }
}
