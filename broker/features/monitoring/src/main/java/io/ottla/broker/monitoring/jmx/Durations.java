package io.ottla.broker.monitoring.jmx;

import io.ottla.broker.metrics.HistogramSnapshot;
import io.ottla.broker.metrics.SlidingHistogram;
import java.util.concurrent.atomic.DoubleAdder;
import java.util.concurrent.atomic.LongAccumulator;

/**
 * The durations of requests, shown in milliseconds. Percentiles are those of the last minute. The other values count from
 * the start, as in Kafka. Any thread may record and read.
 */
final class Durations implements Ticking {
    private static final double US_PER_MS = 1_000;
    private static final int RECENT_S = 60;
    private static final Shape<Durations> SHAPE = new Shape<Durations>()
            .with("Count", long.class, times -> times.valuesUs.all().count())
            .with("Min", times -> Math.min(times.minUs.get(), times.maxUs.get()) / US_PER_MS)
            .with("Max", times -> times.maxUs.get() / US_PER_MS)
            .with("Mean", times -> meanOf(times.valuesUs.all()) / US_PER_MS)
            .with("StdDev", Durations::deviationMs)
            .with("50thPercentile", times -> times.quantileMs(0.5))
            .with("75thPercentile", times -> times.quantileMs(0.75))
            .with("95thPercentile", times -> times.quantileMs(0.95))
            .with("98thPercentile", times -> times.quantileMs(0.98))
            .with("99thPercentile", times -> times.quantileMs(0.99))
            .with("999thPercentile", times -> times.quantileMs(0.999));

    private final SlidingHistogram valuesUs = new SlidingHistogram(RECENT_S / PERIOD_S + 1);
    private final LongAccumulator minUs = new LongAccumulator(Math::min, Long.MAX_VALUE);
    private final LongAccumulator maxUs = new LongAccumulator(Math::max, 0);
    private final DoubleAdder squares = new DoubleAdder();

    Bean<?> bean(String name) {
        return SHAPE.bean(name, this);
    }

    void record(long durationUs) {
        minUs.accumulate(durationUs);
        maxUs.accumulate(durationUs);
        squares.add((double) durationUs * durationUs);
        valuesUs.record(durationUs);
    }

    @Override
    public void tick() {
        valuesUs.slide();
    }

    private static double meanOf(HistogramSnapshot values) {
        return (double) values.sum() / Math.max(1, values.count());
    }

    private double deviationMs() {
        HistogramSnapshot all = valuesUs.all();
        double spread = Math.max(0, squares.sum() - meanOf(all) * all.sum());
        return Math.sqrt(spread / Math.max(1, all.count() - 1)) / US_PER_MS;
    }

    private double quantileMs(double quantile) {
        return Math.min(valuesUs.recent().quantile(quantile), maxUs.get()) / US_PER_MS;
    }
}
