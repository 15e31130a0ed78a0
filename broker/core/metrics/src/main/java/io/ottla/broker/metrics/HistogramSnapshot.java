package io.ottla.broker.metrics;

import java.util.Arrays;

/** The buckets of a {@link Histogram} at one moment. Immutable. */
public final class HistogramSnapshot {
    private final long[] counts;
    private final long count;
    private final long sum;

    HistogramSnapshot(long[] counts, long sum) {
        this.counts = counts;
        this.count = Arrays.stream(counts).sum();
        this.sum = sum;
    }

    /** The values that were recorded after an earlier snapshot of the same histogram. */
    HistogramSnapshot since(HistogramSnapshot earlier) {
        long[] added = new long[counts.length];
        Arrays.setAll(added, bucket -> counts[bucket] - earlier.counts[bucket]);
        return new HistogramSnapshot(added, sum - earlier.sum);
    }

    /** The number of recorded values. */
    public long count() {
        return count;
    }

    /** The sum of all recorded values. */
    public long sum() {
        return sum;
    }

    /**
     * The number of recorded values below 2 to the power of {@code exponent}. This is exact, since a bucket ends there.
     */
    public long countBelowPowerOfTwo(int exponent) {
        return Arrays.stream(counts, 0, Histogram.bucketOf(1L << exponent)).sum();
    }

    /**
     * A quantile of all recorded values; 0 when nothing was recorded. The result is the upper limit of a bucket: up to
     * a quarter too high, but never too low.
     *
     * @param quantile between 0 and 1
     */
    public long quantile(double quantile) {
        long wanted = (long) Math.ceil(quantile * count);
        long seen = 0;
        for (int bucket = 0; bucket < counts.length; bucket++) {
            seen += counts[bucket];
            if (seen >= wanted && seen > 0) {
                return Histogram.upperBoundOf(bucket);
            }
        }
        return 0;
    }
}
