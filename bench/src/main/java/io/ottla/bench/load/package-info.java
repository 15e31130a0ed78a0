/**
 * A load generator for Kafka's wire protocol, made so that the broker is the bottleneck. Each request is encoded once
 * and copied into a ring of direct memory. Only the bytes that differ between requests are patched in place. By
 * default, one thread serves all connections. If a rate is set, a second thread sends the requests.
 *
 * <pre>
 *   LoadOptions ──> LoadRun ──> LoadReport
 *                      │ measures: Tally (answered requests), ProcessUsage (the broker's CPU time and memory)
 *       Pacer ─────────┤ sends requests when they are due
 *       LoadLoop ──────┴─> Lane (one connection) ─┬─> RequestRing
 *         reads answers                           └─> Conversation: Producing, Fetching
 * </pre>
 *
 * <p>Without a rate, each connection keeps its maximum of requests in flight. With a rate, each request has a due time.
 * The latency counts from the due time, even if the request is sent later. So if a broker stops for a second, all
 * requests that were due in that second have a higher latency.
 *
 * <p>{@code ClusterLoad} loads all nodes of a cluster. Its requests span partitions, so it encodes each one anew: a
 * {@code NodeWriter} and two {@code NodeReader}s for each node send them through {@code Caller}s.
 */
package io.ottla.bench.load;
