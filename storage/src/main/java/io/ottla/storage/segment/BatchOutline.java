package io.ottla.storage.segment;

import io.ottla.wire.batch.RecordBatch;

/**
 * The place of a batch in its segment's file, and its offsets.
 *
 * @param transactionOf the producer of a batch with records of a transaction; {@link RecordBatch#NO_PRODUCER_ID} for
 *     markers and all other batches
 * @param isFiller true for a batch that only moves a mirror's end. It has no records, and up to a billion offsets
 */
public record BatchOutline(
        int position, int sizeInBytes, long baseOffset, long lastOffset, long transactionOf, boolean isFiller) {
    /** @param dueOffset the first offset that the batch may have for its reader */
    public static BatchOutline of(RecordBatch header, int position, long dueOffset) {
        // A legacy message has no leader epoch. If it is compressed, it names only the last of its offsets.
        boolean mayBeLegacy = header.partitionLeaderEpoch() == RecordBatch.NO_LEADER_EPOCH;
        long baseOffset = mayBeLegacy ? Math.min(dueOffset, header.baseOffset()) : header.baseOffset();
        boolean isInTransaction = header.isTransactional() && !header.isControl();
        return new BatchOutline(
                position,
                header.sizeInBytes(),
                baseOffset,
                header.lastOffset(),
                isInTransaction ? header.producerId() : RecordBatch.NO_PRODUCER_ID,
                !mayBeLegacy && header.recordCount() == 0 && header.maxTimestamp() == RecordBatch.NO_TIMESTAMP);
    }

    public boolean isPartOf(AbortedTransaction aborted) {
        return transactionOf == aborted.producerId()
                && baseOffset >= aborted.firstOffset()
                && lastOffset < aborted.lastOffset();
    }
}
