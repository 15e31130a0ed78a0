/**
 * Forces a log's files to disk. After a write, records are in the kernel's page cache. There they survive the end of
 * the process. After the next flush, they also survive a power failure. As in Kafka, an append does not wait for the
 * flush by default.
 *
 * <pre>
 *   LogFlushes.due or begin ──► FlushTask.run ──► LogFlushes.complete
 *   the log's thread            any thread        the log's thread; moves the recovery point
 * </pre>
 */
package io.ottla.storage.log.flush;
