package io.ottla.broker.metrics;

import java.util.List;
import java.util.function.LongSupplier;

/**
 * The metrics of a broker. The same name always gives the same counter or histogram, so parts of the broker can share a
 * metric without knowing each other. Look a metric up once, at start, and keep it. A look-up for each request would be
 * slow. Safe for use by several threads.
 */
public interface Metrics {
    Counter counter(MetricName name);

    Histogram histogram(MetricName name);

    /**
     * Registers a value that is read for each snapshot. {@code value} is called on the reader's thread, and so must be
     * safe for any thread. A later registration under the same name replaces the earlier one.
     */
    void gauge(MetricName name, LongSupplier value);

    /** The present values of all metrics, sorted by name and labels. */
    List<Sample> snapshot();
}
