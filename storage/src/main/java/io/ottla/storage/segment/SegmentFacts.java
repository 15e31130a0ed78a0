package io.ottla.storage.segment;

/**
 * The sizes of a segment's files. They are enough to open the segment without reading its files.
 *
 * @param sizeBytes the size of the {@code .log} file
 * @param offsetEntries the number of entries in {@code .index}
 * @param timeEntries the number of entries in {@code .timeindex}
 * @param abortedEntries the number of entries in {@code .txnindex}
 * @param abortedChecksum the sum of the checksums of these entries
 */
public record SegmentFacts(
        long baseOffset, int sizeBytes, int offsetEntries, int timeEntries, int abortedEntries, int abortedChecksum) {
    /** The facts of a new segment. */
    public static SegmentFacts empty(long baseOffset) {
        return new SegmentFacts(baseOffset, 0, 0, 0, 0, 0);
    }
}
