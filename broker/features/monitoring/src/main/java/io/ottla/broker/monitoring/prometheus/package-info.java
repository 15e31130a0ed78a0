/**
 * Answers HTTP requests for the broker's metrics and health. The entry is
 * {@link io.ottla.broker.monitoring.prometheus.MetricsEndpoint}. If the settings have no address for this endpoint, none
 * of these classes is loaded.
 *
 * <pre>
 *   Metrics ──snapshot──► Exposition: families with base units and help ──► a text format that the client accepts
 * </pre>
 */
package io.ottla.broker.monitoring.prometheus;
