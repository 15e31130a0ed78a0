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
 *
 * <p>Every 1.5 s, one other broker gets a large probe in any case, since the large requests of producers may never
 * reach their leader. So a wrong MTU takes longer to find in a large cluster. An overload silences brokers too.
 * {@code Delays} tells the two causes apart, but only for the words of the warning.
 */
package io.ottla.broker.control.reach;
