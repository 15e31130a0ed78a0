package io.ottla.broker.metrics;

import java.util.function.LongSupplier;

/**
 * A value to show as an MBean, under a name such as {@code kafka.server:type=BrokerTopicMetrics,name=RemoteLogSizeBytes}.
 * Any thread may read the value.
 */
public sealed interface BeanValue {
    /** A value that may rise and fall. */
    record Gauge(String name, LongSupplier value) implements BeanValue {}

    /**
     * A growing count, shown with its rates.
     *
     * @param events what is counted, such as {@code bytes}
     */
    record Rate(String name, String events, LongSupplier count) implements BeanValue {}
}
