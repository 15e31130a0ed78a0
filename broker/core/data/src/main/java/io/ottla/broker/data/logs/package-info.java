/**
 * Opens, recovers, moves, maintains, closes and deletes the logs of partitions, as the cluster's metadata image says.
 *
 * <pre>
 *   ClusterImage ──► LogsImageListener ──► LogFolderOwner, StartupRecovery, ReplicaMoves  the keeper's thread: data folders
 *                                           │ messages
 *                                           ▼
 *                                        PartitionLifecycle, Housekeeping, ShardMoves  each shard: its logs
 * </pre>
 *
 * <p>The "keeper" is the one thread that owns the data folders. It may wait for a disk. A shard owns many partitions.
 * It must not wait for a disk, because all its partitions would wait, too. Slow work for the shards runs on the other
 * threads of {@link io.ottla.broker.data.logs.PartitionThreads}, which report back by messages. {@link
 * io.ottla.broker.data.logs.PartitionHost} is the entry point.
 */
package io.ottla.broker.data.logs;
