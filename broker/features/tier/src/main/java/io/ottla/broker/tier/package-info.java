/**
 * Tiered storage on a broker. Shards decide, and the store's threads do what blocks.
 *
 * <pre>
 *   Tiering ─┬─ ShardTier ── PartitionTier ─┬─ Uploader   the leader of a tiered topic
 *            │  one a shard  one a term     └─ Dropper    the leader, after tiering was turned off
 *            ├─ Ownership    is this the store that the cluster has claimed?
 *            └─ Sweeper      deleted topics
 * </pre>
 *
 * <p>A term lasts while a partition keeps its leader epoch, and tiering stays on or off. It has one job at a time, and
 * the results of an ended term are ignored. {@link io.ottla.storage.remote} describes the bucket.
 *
 * <p>The leader checks each batch's CRC and the sizes of the objects before it writes a manifest. A damaged segment
 * holds up the later segments, until it is repaired or its records are deleted. If a partition lacks offsets and has no
 * objects at all, the prefix is probably wrong, and uploads stop. The remains of interrupted uploads go after a day,
 * unless the partition misses records.
 */
package io.ottla.broker.tier;
