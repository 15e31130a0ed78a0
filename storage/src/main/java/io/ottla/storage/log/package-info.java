/**
 * The log of one partition. {@link io.ottla.storage.log.partition.PartitionLog} is its entry point. One thread owns a log; there
 * are no locks, and methods that need the time get it as an argument.
 *
 * <p>An append has two steps. {@code stage} checks a batch and sets its offsets, in memory. {@code write} writes all
 * staged batches to the file at once. Only then can they be read.
 *
 * <pre>
 *   logStartOffset ... highWatermark ... logEndOffset ... (staged)
 *          recoveryPoint is at most logEndOffset; records below recoveryPoint are flushed to disk
 * </pre>
 *
 * <p>After {@code write}, records are in the kernel's page cache. There they survive the end of the process. After the
 * next flush, they also survive a power failure. As in Kafka, an append does not wait for the flush by default.
 *
 * <p>{@link io.ottla.storage.log.recovery.LogRecovery} opens a folder on any thread. The resulting {@link
 * io.ottla.storage.log.state.RecoveredLog} is passed to the thread that will own the log.
 */
package io.ottla.storage.log;
