/**
 * Compaction removes a record when the log has a newer one with the same key. These classes decide, without I/O:
 *
 * <ul>
 *   <li>{@link io.ottla.storage.compaction.DirtyRange}: which part of a log to compact
 *   <li>{@link io.ottla.storage.compaction.SegmentGroups}: which segments to merge
 *   <li>{@link io.ottla.storage.compaction.CleanedTransactions}: which markers and aborted records can go
 *   <li>{@link io.ottla.storage.compaction.BatchFilter}: which records stay
 * </ul>
 *
 * <p>{@link io.ottla.storage.compaction.Compaction} reads and writes the files, on a cleaner thread. The log's own
 * thread replaces the segments, in {@code io.ottla.storage.log.compact.LogCompactor}.
 *
 * <pre>
 *   0 ........... firstDirtyOffset ........ firstUncleanableOffset ..... active segment
 *   [ compacted before )[ read for its keys, then compacted )[ not yet            )
 *
 *   the log's thread            cleaner thread
 *   begin, with the segments ─► first pass: find the last offset of each key in the dirty part
 *                               for each group of segments: write what stays to .cleaned files
 *   replace the segments     ◄─
 *   go on                    ─► the next group
 *   store the cleaned offset ◄─ done
 * </pre>
 *
 * <p>In each step of a compaction, the files are named as in Kafka. So Ottla can finish or undo a compaction that Kafka
 * has begun, and Kafka one that Ottla has begun.
 *
 * <p>Compaction leaves out records that are not on disk yet, and records whose transaction marker is not. After a power
 * failure, the newer record of a key could otherwise be lost, and the older record compacted away.
 *
 * <p>On a full disk, compaction passes over a segment whose remains do not fit, and then keeps all later tombstones and
 * markers. It also passes over damaged segments, whose repair needs room for a whole segment.
 */
package io.ottla.storage.compaction;
