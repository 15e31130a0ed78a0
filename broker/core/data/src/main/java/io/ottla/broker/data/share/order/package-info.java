/**
 * Unpacks the records of share groups that keep each key's order. A {@code KeyScan} finds their keys, off the shard.
 * {@code KeptBatches} holds small records meanwhile, so that a member gets its own records, and not their whole batch.
 *
 * <p>Keys are compared by their first 64 bytes, their size and a CRC, and above 64 KiB only by their size. Two keys
 * that pass for the same wait for each other. Records that cannot be decompressed count as having no key, so that a
 * member can reject them. If the broker only lacks the library of their codec, the group waits.
 *
 * <p>A new leader reads the keys anew, so {@code __share_group_state} holds nothing more than in Kafka. Finished
 * records between unfinished ones are stored as ranges, and a snapshot must fit into one batch. So at 20,000 ranges,
 * only the oldest {@code share.partition.max.record.locks} offsets are served.
 */
package io.ottla.broker.data.share.order;
