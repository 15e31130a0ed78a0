package io.ottla.storage.log.tier;

/**
 * A segment that takes no more records.
 *
 * @param nextOffset the base offset of the segment after it
 * @param newestMs the largest timestamp; if the records have none, the time of the last write
 * @param arrivedMs the arrival of its last record, if that is after {@code newestMs}; otherwise negative
 */
public record ClosedSegment(long baseOffset, long nextOffset, int sizeBytes, long newestMs, long arrivedMs) {}
