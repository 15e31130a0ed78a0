/**
 * Finds the active brokers that this one cannot reach, for whatever cause: a firewall, a wrong address, a refused
 * certificate. Their heartbeats may go on, so the controller would not notice.
 *
 * <pre>
 *   answers to fetches ──► ReachWatch ──► heartbeat, in a tagged field ──► the active controller moves leaders
 *   answers to probes  ──►  (Silences)
 * </pre>
 *
 * <p>A broker gets probes only while it answers no fetch.
 */
package io.ottla.broker.control.reach;
