/**
 * Shows a node's numbers as the MBeans that Kafka has. Loaded only if the system property {@code ottla.jmx} is true.
 *
 * <pre>
 *   I/O loops, shards ── probes ──► counts ◄───────────────┐
 *         │ new topic, partition,   metrics, image ◄───────┼── Bean ◄── exporter, remote JMX
 *         │ version or error        LogReadings ◄──────────┘    ▲
 *         └───────────────────────► Registry's thread ──────────┘ registers, removes, ticks
 * </pre>
 *
 * <p>Values are read on the caller's thread, from memory. Only the figures of logs need a turn of their shard.
 */
package io.ottla.broker.monitoring.jmx;
