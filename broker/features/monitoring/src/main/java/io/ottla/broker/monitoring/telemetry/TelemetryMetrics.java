package io.ottla.broker.monitoring.telemetry;

import io.ottla.broker.metrics.Counter;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.Metrics;

/** The broker's own metrics about those of its clients. One shard writes them, and any thread reads them. */
public final class TelemetryMetrics {
    private final Counter dropped;
    private volatile int instances;
    private volatile int series;

    public TelemetryMetrics(Metrics metrics) {
        dropped = metrics.counter(MetricName.of("client_metrics_dropped_total"));
        metrics.gauge(MetricName.of("client_metrics_instances"), () -> instances);
        metrics.gauge(MetricName.of("client_metrics_series"), () -> series);
    }

    void dropped(int values) {
        dropped.add(values);
    }

    void counted(int instancesNow, int seriesNow) {
        instances = instancesNow;
        series = seriesNow;
    }
}
