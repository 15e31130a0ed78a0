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
 *
 * <h2>Awaited flushes</h2>
 *
 * With {@code flush.messages}, every replica flushes, and a follower reports records only after its fsync. With
 * {@code ottla.acks.all.flush.enable}, only the leader flushes, and its high watermark waits for the fsync of these
 * records:
 *
 * <ul>
 *   <li>Each batch with {@code acks=all}, which includes the batches of coordinators.
 *   <li>The batches that a mirror or a restore appends.
 *   <li>The uncommitted end of the log after an election or a start. A producer may retry such a batch, and gets its
 *       acknowledgement without a new append.
 * </ul>
 *
 * <p>So each such record below a high watermark is on the disk of some leader, present or former. That replica
 * truncates the record only if a later leader lacks it, which the comparison of logs in an election prevents.
 *
 * <h2>Hand-overs</h2>
 *
 * During a hand-over, a producer's batch waits for up to 300 ms and is then refused, so that it does not keep the
 * memory which the followers' fetches need. Batches with {@code acks=0} and the batches of coordinators are still
 * appended. A ready leader appends again if no election follows within 6 s.
 *
 * <h2>Slow disks</h2>
 *
 * {@code PartitionWrites} gives the writes and rolls of a slow log directory to other threads. The shard itself still
 * waits for the disk in these cases:
 *
 * <ul>
 *   <li>It deletes or swaps segments, marks a copied gap, begins to lead, or reads an old transaction index.
 *   <li>It renames and shortens the files of a truncation.
 *   <li>An empty log begins anew for the batch that has just arrived.
 *   <li>The first write after a start or a reassignment begins a new segment.
 *   <li>Over 256 writes are under way, or the waiting batches fill a sixteenth of the heap.
 * </ul>
 */
package io.ottla.broker.data.partition;
