/** Joins MBeans, the metrics endpoint and client metrics to a node. The entry is {@link io.ottla.broker.monitoring.wiring.MonitoringFeature}. */
package io.ottla.broker.monitoring.wiring;
