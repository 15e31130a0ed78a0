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
 */
package io.ottla.storage.log.recovery;
