package io.ottla.broker.node;

import io.ottla.broker.metrics.Counter;
import io.ottla.broker.metrics.Histogram;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.Metrics;
import io.ottla.broker.metrics.Sample;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Adds the metrics of the controller listener to those of the node. Their names get the prefix {@code controller_}.
 *
 * @param all the metrics of the whole node
 */
record ControllerMetrics(Metrics all) implements Metrics {
    private static final String PREFIX = "controller_";

    @Override
    public Counter counter(MetricName name) {
        return all.counter(named(name));
    }

    @Override
    public Histogram histogram(MetricName name) {
        return all.histogram(named(name));
    }

    @Override
    public void gauge(MetricName name, LongSupplier value) {
        all.gauge(named(name), value);
    }

    @Override
    public List<Sample> snapshot() {
        return all.snapshot();
    }

    private static MetricName named(MetricName name) {
        return new MetricName(PREFIX + name.name(), name.labels());
    }
}
