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
 *
 * <p>Clients are asked to compress with gzip, which needs no native library. The broker adds up the counters that it
 * receives, and begins again when the client's subscription, user or address changes. A client disappears three
 * intervals after its last push, but no sooner than after 10 seconds.
 */
package io.ottla.broker.monitoring.telemetry;
