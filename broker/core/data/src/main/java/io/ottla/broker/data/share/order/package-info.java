/**
 * Unpacks the records of share groups that keep each key's order. A {@code KeyScan} finds their keys, off the shard.
 * {@code KeptBatches} holds small records meanwhile, so that a member gets its own records, and not their whole batch.
 */
package io.ottla.broker.data.share.order;
