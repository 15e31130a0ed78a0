/**
 * The partitions that this broker hosts. {@link io.ottla.broker.data.partition.ShardWiring} shows how the classes of one
 * shard are connected.
 *
 * <pre>
 *   handlers ──► PartitionAppends ──► Partition ──► PartitionLog
 *                  │ finds   │ touches
 *                  ▼         ▼
 *         PartitionTable   Burst ──► BurstEnd: write, flush, move the high watermark, wake readers, acknowledge
 *                  ▲ finds
 *   handlers ──► ColdReadGate: holds back readers whose records are not in memory
 * </pre>
 *
 * <p>A shard owns some of the partitions, and is run by one thread at a time. A burst is the messages that the shard
 * handles together. The package {@code logs} opens, configures and closes partitions through {@link
 * io.ottla.broker.data.partition.PartitionLifecycle}.
 */
package io.ottla.broker.data.partition;
