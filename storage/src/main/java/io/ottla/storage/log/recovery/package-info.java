/**
 * Opens a partition's folder, on any thread, and puts its log in order. The result is passed to the thread that will
 * own the log.
 *
 * <pre>
 *   RecoveryRequest ──► LogRecovery ──► RecoveredLog
 *                         ├─ FoundLog                          the folder's files
 *                         │    ├─ ListedFiles                  makes them those of the list of segments
 *                         │    └─ LeftoverFiles                clears away interrupted deletions and swaps
 *                         ├─ SegmentInspection                 which indexes have to be rebuilt
 *                         ├─ RecoveredBatches                  passes the batches that are read to the next two
 *                         ├─ EpochRecovery, ProducerRecovery   leader epochs and producers
 *                         ├─ UnreadableEnd                     keeps a file whose end the disk cannot read
 *                         ├─ ListCheck                         the listed records that are missing
 *                         └─ LossSigns                         the losses that checkpoints and other files tell of
 * </pre>
 *
 * <p>A start compares a replica's files with its list of segments:
 *
 * <ul>
 *   <li>A listed segment that is missing or too short is damage. The log keeps its start.
 *   <li>If the last listed segments are missing, the log is short.
 *   <li>Another version of a listed segment, told by its size or its last offset, is damage as a whole.
 *   <li>A short segment whose leader epochs are too low is from before a truncation. It is set aside, and counts as
 *       missing.
 *   <li>An unflushed segment that is too short ends the log, as a torn batch does. So a replica stores its recovery
 *       point before it compacts. Otherwise a start could take a compacted segment for an unflushed one.
 * </ul>
 *
 * <p>Records that a start could not read count as damaged until a repair, even if the disk delivers them later. The
 * producers' state and the indexes were built without them.
 */
package io.ottla.storage.log.recovery;
