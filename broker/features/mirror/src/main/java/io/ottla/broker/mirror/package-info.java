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
 *
 * <p>A mirror has its own topic id, so that a leftover of an earlier mirror cannot pass for a replica. Its leader
 * epochs show where the copied records end, and which site was promoted last. A consumer may ask where one of the
 * source's epochs ends. An ordinary log would respond with its start, and the consumer would read everything again. So
 * a promoted mirror responds with the end of the copied records.
 *
 * <p>A producer that moves without a restart keeps its id. If this cluster gave out the same id, one producer's batches
 * could be dropped as retries of the other's. So the first mirror moves the next producer id to a random place above
 * 2^40, and a promotion forgets the copied transactional producers.
 */
package io.ottla.broker.mirror;
