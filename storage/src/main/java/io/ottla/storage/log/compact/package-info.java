/**
 * The log's side of compaction: when it is due, and how its results replace the old segments. {@code
 * io.ottla.storage.compaction} writes the compacted segments.
 *
 * <pre>
 *   LogCompactor.due, begin ──► a step of CompactionTask ──► LogCompactor.take
 *   the log's thread            a cleaner's thread  ▲        the log's thread
 *                                                   └── the next step ──┘
 * </pre>
 */
package io.ottla.storage.log.compact;
