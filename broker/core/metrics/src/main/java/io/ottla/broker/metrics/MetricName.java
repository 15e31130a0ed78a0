package io.ottla.broker.metrics;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The name and labels of one series of a metric, such as {@code requests_total{api="Produce"}}.
 *
 * @param name lower case words joined by underscores, then the unit, such as {@code request_time_us}. Names of counters
 *     end with {@code total}
 * @param labels sorted by key, unmodifiable
 */
public record MetricName(String name, Map<String, String> labels) {
    public MetricName {
        labels = Collections.unmodifiableMap(new TreeMap<>(labels));
    }

    /** A metric of one series. */
    public static MetricName of(String name) {
        return new MetricName(name, Map.of());
    }

    /** One series of a metric that has one label. */
    public static MetricName of(String name, String label, String value) {
        return new MetricName(name, Map.of(label, value));
    }

    // The methods equals and hashCode are written out. Otherwise the JVM would generate them at their first use, which
    // would delay each start of the broker.

    @Override
    public boolean equals(Object other) {
        return other instanceof MetricName metric && name.equals(metric.name) && labels.equals(metric.labels);
    }

    @Override
    public int hashCode() {
        return 31 * name.hashCode() + labels.hashCode();
    }

    @Override
    public String toString() {
        return labels.isEmpty() ? name : name + labels;
    }
}
