package io.ottla.broker.data.share.flight;

import java.util.List;

/**
 * The keys in a range of a log.
 *
 * @param endOffset the offset after the range
 * @param records by ascending offsets. The range's other offsets have no record for the group
 */
public record Keys(long firstOffset, long endOffset, List<Entry> records) {
    /** @param key null for a record without one */
    public record Entry(long offset, RecordKey key) {}
}
