/**
 * Puts the parts of a log together. {@link io.ottla.storage.log.partition.PartitionLog} appends, reads and truncates,
 * and hands out the other jobs. {@code LogCopy} fills a second log in another data folder.
 *
 * <pre>
 *   LogRecovery ──RecoveredLog──► PartitionLog ──► LogClosing
 *   any thread                    the thread that owns the log
 * </pre>
 */
package io.ottla.storage.log.partition;
