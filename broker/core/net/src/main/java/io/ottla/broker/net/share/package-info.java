/**
 * Divides threads and memory among the senders of requests, so that no sender can take them from all others.
 *
 * <pre>
 *   claim ──► the limit has room, and nobody waits ─────────────────────────► held
 *     └─────► the reserve has twice as much left as the sender would hold ──► held
 *     └─────► waits; the sender that holds least is served first ───────────► held
 * </pre>
 *
 * <p>A sender that is alone can hold the whole limit. The reserve lies beyond the limit, so the small claims of other
 * senders need not wait until that sender gives something back. All senders of one address get three quarters of the
 * reserve at most.
 */
package io.ottla.broker.net.share;
