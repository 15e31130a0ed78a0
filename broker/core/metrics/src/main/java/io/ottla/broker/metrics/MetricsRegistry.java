package io.ottla.broker.metrics;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;

/** The metrics of one broker. Any thread may use them. */
public final class MetricsRegistry implements Metrics {
    private final ConcurrentMap<MetricName, Counter> counters = new ConcurrentHashMap<>();
    private final ConcurrentMap<MetricName, Histogram> histograms = new ConcurrentHashMap<>();
    private final ConcurrentMap<MetricName, LongSupplier> gauges = new ConcurrentHashMap<>();

    @Override
    public Counter counter(MetricName name) {
        return counters.computeIfAbsent(name, unused -> new Counter());
    }

    @Override
    public Histogram histogram(MetricName name) {
        return histograms.computeIfAbsent(name, unused -> new Histogram());
    }

    @Override
    public void gauge(MetricName name, LongSupplier value) {
        gauges.put(name, value);
    }

    /** The sum of the counters and gauges that have this name and at least these labels; 0 if there are none. */
    public long sum(MetricName wanted) {
        return sum(counters, wanted, Counter::sum) + sum(gauges, wanted, LongSupplier::getAsLong);
    }

    private static <T> long sum(Map<MetricName, T> all, MetricName wanted, ToLongFunction<T> value) {
        long sum = 0;
        for (Map.Entry<MetricName, T> series : all.entrySet()) {
            MetricName name = series.getKey();
            if (name.name().equals(wanted.name())
                    && name.labels().entrySet().containsAll(wanted.labels().entrySet())) {
                sum += value.applyAsLong(series.getValue());
            }
        }
        return sum;
    }

    @Override
    public List<Sample> snapshot() {
        List<Sample> samples = new ArrayList<>();
        counters.forEach((name, counter) -> samples.add(new Sample.Count(name, counter.sum())));
        gauges.forEach((name, value) -> samples.add(new Sample.Level(name, value.getAsLong())));
        histograms.forEach((name, histogram) -> samples.add(new Sample.Distribution(name, histogram.snapshot())));
        samples.sort(Comparator.comparing(sample -> sample.name().toString()));
        return samples;
    }
}
