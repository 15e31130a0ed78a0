/**
 * Sums of traffic by user and client id, in bounded memory.
 *
 * <pre>
 *   requests ──► TrafficTally ──take──► TrafficReport (immutable)
 *                  │
 *                  └─ HeavySources: keeps the large sources, and forgets the small ones
 * </pre>
 *
 * <p>No traffic is lost. The traffic of a forgotten client id still counts for its user, and the traffic of a forgotten
 * user still counts in the total.
 */
package io.ottla.broker.metrics.traffic;
