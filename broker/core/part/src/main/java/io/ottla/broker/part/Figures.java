package io.ottla.broker.part;

import io.ottla.broker.metrics.BeanValue;
import io.ottla.broker.metrics.Sample;
import java.util.List;
import java.util.function.Supplier;

/**
 * A hook between features: a part's metrics that are computed only when a monitoring system asks. Plain counters and
 * gauges need no hook, and go to {@link Node#metrics}.
 */
public interface Figures {
    /**
     * Returns a reader of the samples for Prometheus, for use by one thread.
     *
     * @param seriesMax how many topics may have time series of their own
     */
    Supplier<List<Sample>> newReader(int seriesMax);

    List<BeanValue> beans();
}
