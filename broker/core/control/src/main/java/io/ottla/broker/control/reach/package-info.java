/**
 * Finds the active brokers that this one cannot reach, for whatever cause: a firewall, a wrong address, a refused
 * certificate, a wrong MTU. Their heartbeats may go on, so the controller would not notice.
 *
 * <pre>
 *   answers to fetches ──► ReachWatch ──► heartbeat, in a tagged field ──► the active controller moves leaders
 *   answers to probes  ──►  (Silences)
 * </pre>
 *
 * <p>A broker is judged by what its followers get. While a fetch waits in vain, other answers prove nothing. Only a
 * probe that is larger than any packet does: it tells a busy broker from a network that drops large packets.
 */
package io.ottla.broker.control.reach;
