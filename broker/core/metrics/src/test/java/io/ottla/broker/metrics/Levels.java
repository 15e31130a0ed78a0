package io.ottla.broker.metrics;

/** Reads single metrics for tests. */
public final class Levels {
    private Levels() {}

    /**
     * The sum of a counter, the level of a gauge, or the number of values in a histogram. Returns 0 if no metric has
     * the name.
     */
    public static long of(Metrics metrics, MetricName name) {
        return metrics.snapshot().stream()
                .filter(sample -> sample.name().equals(name))
                .mapToLong(Levels::value)
                .sum();
    }

    private static long value(Sample sample) {
        return switch (sample) {
            case Sample.Count count -> count.sum();
            case Sample.Level level -> level.value();
            case Sample.Distribution values -> values.values().count();
        };
    }
}
