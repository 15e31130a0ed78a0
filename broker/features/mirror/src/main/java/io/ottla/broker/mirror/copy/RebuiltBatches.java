package io.ottla.broker.mirror.copy;

import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.BatchRecord;
import io.ottla.wire.batch.BatchRules;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.RecordReader;
import io.ottla.wire.batch.Sequence;
import io.ottla.wire.io.MalformedMessage;

/**
 * Compares and cuts the batches of a source that builds them anew for each fetch, as WarpStream does. The same records
 * may then come with other bounds, another compression, and without their producer. Pure.
 */
final class RebuiltBatches {
    /** A cut needs a few times as much heap. */
    private static final int UNPACKED_BYTES_MAX = (int)
            Math.min(BatchRules.DEFAULT_UNPACKED_BYTES_MAX, Runtime.getRuntime().maxMemory() / 16);

    private RebuiltBatches() {}

    /**
     * True if the two batches have records at the same offsets, and all those are equal. Also true if compaction may
     * have left the source no record to compare.
     *
     * @param own the mirror's last batch
     */
    static boolean agree(RecordBatch own, RecordBatch theirs, boolean isCompacted) {
        try (RecordReader ownRecords = RecordReader.open(own, UNPACKED_BYTES_MAX);
                RecordReader theirRecords = RecordReader.open(theirs, UNPACKED_BYTES_MAX)) {
            BatchRecord mine = next(ownRecords);
            BatchRecord other = next(theirRecords);
            if (other == null || other.offset() > own.lastOffset()) {
                return isCompacted;
            }
            boolean isAnyShared = false;
            while (mine != null && other != null) {
                long order = mine.offset() - other.offset();
                if (order == 0 && !mine.equals(other)) {
                    return false;
                }
                isAnyShared |= order == 0;
                mine = order <= 0 ? next(ownRecords) : mine;
                other = order >= 0 ? next(theirRecords) : other;
            }
            return isAnyShared && shareTheirFate(own, theirs);
        }
    }

    private static BatchRecord next(RecordReader records) {
        return records.hasNext() ? records.next() : null;
    }

    /** False if one transaction could commit the records, and another one abort them. */
    private static boolean shareTheirFate(RecordBatch own, RecordBatch theirs) {
        return own.isControl() == theirs.isControl()
                && own.isTransactional() == theirs.isTransactional()
                && (!own.isTransactional() || own.producerId() == theirs.producerId());
    }

    /** Returns the part of a batch from {@code offset} on. Its records keep their sequence numbers. */
    static RecordBatch from(long offset, RecordBatch batch) {
        int sequence = batch.baseSequence() == RecordBatch.NO_SEQUENCE
                ? RecordBatch.NO_SEQUENCE
                : Sequence.plus(batch.baseSequence(), (int) (offset - batch.baseOffset()));
        BatchBuilder rest = BatchBuilder.inPlaceOf(batch, batch.sizeInBytes())
                .baseOffset(offset)
                .producer(batch.producerId(), batch.producerEpoch(), sequence)
                .copyHeaders();
        try (RecordReader records = RecordReader.open(batch, UNPACKED_BYTES_MAX)) {
            while (records.hasNext()) {
                BatchRecord record = records.next();
                if (record.offset() >= offset) {
                    rest.append(record);
                }
            }
            rest.lastOffset(batch.lastOffset());
        } catch (IllegalArgumentException outOfOrder) {
            throw new MalformedMessage(outOfOrder.getMessage());
        }
        return RecordBatch.at(rest.build(), 0);
    }
}
