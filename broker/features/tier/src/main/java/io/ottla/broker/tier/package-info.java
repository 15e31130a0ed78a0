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
 */
package io.ottla.broker.tier;
