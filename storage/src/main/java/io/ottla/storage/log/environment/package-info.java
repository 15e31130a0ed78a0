/**
 * What all logs of one thread share, so that an idle log needs little memory of its own.
 *
 * <pre>
 *   LogEnvironment
 *     ├─ AppendMemory       lends StagedBatches to a log that appends
 *     ├─ LastWrites         copies for the readers that read along
 *     ├─ CacheClock         what the page cache probably holds
 *     ├─ SpaceGauge         the room in each data folder
 *     └─ PendingDeletions   files that wait for their deletion
 * </pre>
 */
package io.ottla.storage.log.environment;
