/**
 * The metrics that clients push (KIP-714), on their way to the broker's page of metrics.
 *
 * <pre>
 *   I/O loop              a shard for this purpose alone                        thread of a scrape
 *
 *   ClientTelemetry ───►  ClientInstances ──── a ClientSeries for each client ───►  ClientsPage
 *                           Subscriptions   what a client is to push
 *                           Pace            when it may
 *                           Payloads        unpacks; OtlpReader decodes
 *                           SeriesPool      shares names and labels among clients, and limits them
 * </pre>
 *
 * <p>Clients need no rights to push. So everything that they send has a limit, and their names stay behind a prefix.
 */
package io.ottla.broker.monitoring.telemetry;
