package io.ottla.storage.segment;

import io.ottla.wire.batch.RecordBatch;
import java.util.Optional;

/**
 * The places of the last batches of a segment. Followers and most consumers read these, and so need neither the index nor
 * the file to find them. Owned by the segment.
 */
final class LastBatches {
    /** A reader that is further behind gets so many batches that one search in the file hardly counts. */
    static final int KEPT = 8;

    /**
     * The most searches that are answered between two appends. A reader that keeps asking may be unable to get its
     * batch, and only a search in the file reports the damage or the failed disk.
     */
    private static final int SEARCHES_MAX = 32;

    private static final int POSITION = 0;
    private static final int END_POSITION = 1;
    private static final int FIRST_OFFSET = 2;
    private static final int LAST_OFFSET = 3;
    private static final int FIELDS = 4;

    private final long baseOffset;

    /** A ring of batches. Their offsets count from {@link #baseOffset}. */
    private final int[] ring = new int[KEPT * FIELDS];

    private int added;
    private int searchesLeft;

    LastBatches(long baseOffset) {
        this.baseOffset = baseOffset;
    }

    void add(RecordBatch batch, int position) {
        searchesLeft = SEARCHES_MAX;
        int at = added++ % KEPT * FIELDS;
        ring[at + POSITION] = position;
        ring[at + END_POSITION] = position + batch.sizeInBytes();
        ring[at + FIRST_OFFSET] = (int) (batch.baseOffset() - baseOffset);
        ring[at + LAST_OFFSET] = (int) (batch.lastOffset() - baseOffset);
    }

    /** The batch that includes {@code offset}, or empty if the caller has to search the file. */
    Optional<BatchPlace> find(long offset) {
        if (searchesLeft == 0) {
            return Optional.empty();
        }
        searchesLeft--;
        for (int at = 0; at < Math.min(added, KEPT) * FIELDS; at += FIELDS) {
            long first = baseOffset + ring[at + FIRST_OFFSET];
            long last = baseOffset + ring[at + LAST_OFFSET];
            if (first <= offset && offset <= last) {
                return Optional.of(new BatchPlace(ring[at + POSITION], ring[at + END_POSITION], first, last));
            }
        }
        return Optional.empty();
    }
}
