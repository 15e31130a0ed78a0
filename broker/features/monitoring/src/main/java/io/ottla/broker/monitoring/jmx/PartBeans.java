package io.ottla.broker.monitoring.jmx;

import io.ottla.broker.metrics.BeanValue;
import java.util.List;
import java.util.function.LongSupplier;

/** The beans for the values that a part of another feature offers. */
record PartBeans(List<BeanValue> values, LongSupplier clockNs) {
    List<Bean<?>> all() {
        return values.stream().<Bean<?>>map(this::beanOf).toList();
    }

    private Bean<?> beanOf(BeanValue value) {
        return switch (value) {
            case BeanValue.Gauge(String name, LongSupplier level) -> Bean.gauge(name, level::getAsLong);
            case BeanValue.Rate(String name, String events, LongSupplier count) ->
                new Meter(events, count, clockNs).bean(name);
        };
    }
}
