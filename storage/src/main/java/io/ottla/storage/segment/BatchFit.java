package io.ottla.storage.segment;

import io.ottla.wire.batch.RecordBatch;

/**
 * Tells if the offsets and the length of a batch fit the batches before and after it. This finds a wrong base offset,
 * which the CRC does not protect.
 *
 * <p>For a result other than {@link #FITS}, the caller must check the batch's CRC. If the CRC is wrong, the batch
 * itself is damaged, and the result means nothing.
 */
enum BatchFit {
    FITS,
    /** The offsets of this batch are wrong. */
    OUT_OF_ORDER,
    /** The offsets of the next batch are wrong. */
    NEXT_OUT_OF_ORDER,
    /** The offsets of this batch or of the next one are wrong, and it cannot be said which. */
    EITHER_OUT_OF_ORDER,
    /** No batch begins where this one ends. The CRC of this batch tells if its length is right. */
    NOT_FOLLOWED;

    /**
     * Judges a batch.
     *
     * @param dueOffset the lowest offset that the batch can begin with
     * @param next the bytes after the batch, read as the header of another batch
     */
    static BatchFit of(RecordBatch batch, long dueOffset, RecordBatch next) {
        if (!isInOrder(batch, dueOffset)) {
            return OUT_OF_ORDER;
        }
        if (next.magic() != RecordBatch.MAGIC
                || next.length() < RecordBatch.HEADER_SIZE - RecordBatch.LENGTH_PREFIX_SIZE) {
            return NOT_FOLLOWED;
        }
        if (next.baseOffset() >= batch.nextOffset()) {
            // The offsets of a segment fit an int. Record bytes that look like a header seldom do.
            return next.baseOffset() - batch.nextOffset() <= Integer.MAX_VALUE ? FITS : NOT_FOLLOWED;
        }
        // The number of offsets between the batch before this one and the next batch. If this batch has more offsets,
        // those of the next batch are wrong. If it has exactly as many, it belongs there, and its own offsets are
        // wrong. If it has fewer, as may happen after a compaction, either may be wrong.
        long room = next.baseOffset() - dueOffset;
        int recordCount = batch.lastOffsetDelta() + 1;
        if (room < recordCount) {
            return NEXT_OUT_OF_ORDER;
        }
        return room == recordCount ? OUT_OF_ORDER : EITHER_OUT_OF_ORDER;
    }

    /** True if the batch can follow the ones before it. */
    static boolean isInOrder(RecordBatch batch, long dueOffset) {
        return batch.baseOffset() >= dueOffset && batch.lastOffsetDelta() >= 0;
    }
}
