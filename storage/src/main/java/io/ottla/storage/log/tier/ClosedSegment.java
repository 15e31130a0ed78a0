package io.ottla.storage.log.tier;

/**
 * A segment that takes no more records.
 *
 * @param nextOffset the base offset of the segment after it
 * @param newestMs the largest timestamp; if the records have none, the time of the last write
 */
public record ClosedSegment(long baseOffset, long nextOffset, int sizeBytes, long newestMs) {}
