package io.ottla.storage.segment;

import io.ottla.wire.batch.RecordBatch;

/**
 * The place of a batch in its segment's file, and its offsets.
 *
 * @param transactionOf the producer of a batch with records of a transaction; {@link RecordBatch#NO_PRODUCER_ID} for
 *     markers and all other batches
 */
public record BatchOutline(int position, int sizeInBytes, long baseOffset, long lastOffset, long transactionOf) {
    /** @param dueOffset the first offset that the batch may have for its reader */
    public static BatchOutline of(RecordBatch header, int position, long dueOffset) {
        // A legacy message has no leader epoch. If it is compressed, it names only the last of its offsets.
        long baseOffset = header.partitionLeaderEpoch() == RecordBatch.NO_LEADER_EPOCH
                ? Math.min(dueOffset, header.baseOffset())
                : header.baseOffset();
        boolean isInTransaction = header.isTransactional() && !header.isControl();
        return new BatchOutline(
                position,
                header.sizeInBytes(),
                baseOffset,
                header.lastOffset(),
                isInTransaction ? header.producerId() : RecordBatch.NO_PRODUCER_ID);
    }

    public boolean isPartOf(AbortedTransaction aborted) {
        return transactionOf == aborted.producerId()
                && baseOffset >= aborted.firstOffset()
                && lastOffset < aborted.lastOffset();
    }
}
