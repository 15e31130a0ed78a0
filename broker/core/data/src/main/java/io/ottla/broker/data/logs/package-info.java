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
 *
 * <p>A node that no other can join, has no tiered storage, and finds 1,000 logs or more lets clients in before all logs
 * are open. Each log still gets all checks of a start before its first use. A broker of a cluster opens all logs first,
 * since its registration depends on how far they can be trusted.
 *
 * <p>If a start finds two logs of one partition, it keeps the log that the metadata assigns. That log must have reached
 * the other log's high watermark, unless a reassignment is still adding the replica. Otherwise, brokers that had all
 * run without a log directory would prefer their new, empty logs.
 *
 * <p>A move between log directories reads its copy back before it replaces the log, and gives up if the copy differs
 * twice. A moving log is compacted only if the move has waited for a minute, and the copy then starts over.
 */
package io.ottla.broker.data.logs;
