/**
 * The log's side of tiered storage: which segments may be uploaded, and which may then leave the disk.
 *
 * <pre>
 *   LogTier.closedFrom ──► LogTier.upload ──► the bucket ──► LogTier.setTieredOffset
 *   ClosedSegment          SegmentUpload                     lets retention free the disk
 * </pre>
 */
package io.ottla.storage.log.tier;
