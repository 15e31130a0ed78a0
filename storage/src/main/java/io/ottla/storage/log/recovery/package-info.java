/**
 * Opens a partition's folder, on any thread, and puts its log in order. The result is passed to the thread that will
 * own the log.
 *
 * <pre>
 *   RecoveryRequest ──► LogRecovery ──► RecoveredLog
 *                         ├─ FolderFacts, LeftoverFiles        what the folder holds
 *                         ├─ SegmentInspection                 which indexes have to be rebuilt
 *                         ├─ EpochRecovery, ProducerRecovery   leader epochs and producers
 *                         └─ Loss                              the verdict on missing records
 * </pre>
 */
package io.ottla.storage.log.recovery;
