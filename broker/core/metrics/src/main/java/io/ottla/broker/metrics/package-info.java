/**
 * Counters, gauges and histograms of the broker. At start, each part of the broker gets its metrics from {@link
 * io.ottla.broker.metrics.Metrics}, and keeps them. Counting then needs no look-up. A snapshot has the values of all
 * metrics, for example for the endpoint that Prometheus reads.
 */
package io.ottla.broker.metrics;
