/** Joins MBeans, the metrics endpoint and client metrics to a node. The entry is {@link io.ottla.broker.metrics.wiring.MetricsFeature}. */
package io.ottla.broker.metrics.wiring;
