/**
 * The partitions that this broker hosts. Start with {@link io.ottla.broker.data.partition.PartitionTable}.
 *
 * <pre>
 *   handlers ── messages ──► shard: PartitionTable ──► Partition ──► PartitionLog
 *                                          │
 *                                          └─ end of burst: write, move high watermarks, answer, wake waiting requests
 * </pre>
 *
 * <p>A shard owns some of the partitions, and is run by one thread at a time. A burst is the messages that the shard
 * handles together. The package {@code logs} opens, configures and closes partitions through {@link
 * io.ottla.broker.data.partition.PartitionLifecycle}.
 */
package io.ottla.broker.data.partition;
