package io.ottla.broker.status.lag;

import java.util.OptionalLong;

/**
 * How far a group has come in a partition.
 *
 * @param offset that of the first record that is not done; negative if it is unknown
 * @param doneAhead the number of later records that are done. Only share groups have such records
 */
record Progress(long offset, long doneAhead) {
    static final Progress UNKNOWN = new Progress(-1, 0);

    /** The number of records that are not done; empty if the offset or the end is unknown. */
    OptionalLong lag(long endOffset) {
        long end = endOfLag(endOffset);
        return end < 0 ? OptionalLong.empty() : OptionalLong.of(end - offset);
    }

    /** The end that the partition would have without the records that are done ahead; negative if it is unknown. */
    long endOfLag(long endOffset) {
        return offset < 0 || endOffset < 0 ? -1 : Math.max(offset, endOffset - doneAhead);
    }
}
