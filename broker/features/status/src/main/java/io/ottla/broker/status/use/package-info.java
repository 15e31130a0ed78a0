/**
 * The last write and the last read of each topic, for {@code ottla topics list}.
 *
 * <pre>
 *   Produce, Fetch ──► TopicUses ──► UseBook ◄──► UseFile     on each broker
 *                                       │
 *   the command ◄── ClusterUse ◄── UseField                   from all brokers
 * </pre>
 *
 * <p>Only replicas serve a topic. So its use is known for as long as the same brokers have had its replicas, and each of
 * them has kept notes. A topic counts as unused only within that time.
 */
package io.ottla.broker.status.use;
