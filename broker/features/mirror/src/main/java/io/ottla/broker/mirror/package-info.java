/**
 * Copies topics from other clusters, at the same offsets. Start with {@link io.ottla.broker.mirror.Mirrors}, which
 * exists only on a broker whose settings name a source.
 *
 * <pre>
 *   ottla mirror ── settings, topics' keys ──► controller ──► each broker
 *        ▲                                                      ├ copy: the records of the partitions that it leads
 *        └────────────── report ◄───────────────────────────────┴ keep: topics and offsets, on one broker
 * </pre>
 *
 * <p>The brokers copy, and a command decides. The rules for clients of a mirror are in {@code data.partition}.
 */
package io.ottla.broker.mirror;
