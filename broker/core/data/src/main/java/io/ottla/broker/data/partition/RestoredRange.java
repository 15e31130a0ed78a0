package io.ottla.broker.data.partition;

import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.batch.BatchCursor;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.io.MalformedMessage;
import io.ottla.wire.io.RawTaggedField;
import io.ottla.wire.message.ProduceRequest;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * Ottla's own tagged field for a partition of a Produce request. It says that the batches are all that a backup has of
 * a range of offsets.
 *
 * <pre>
 *    0 logStartOffset  int64
 *    8 fromOffset      int64
 *   16 toOffset        int64
 * </pre>
 *
 * <p>The request itself has an invalid {@code acks}. So a broker that does not know the field refuses it. In the answer,
 * {@code baseOffset} is the log's committed end, and {@code logStartOffset} the start that all live replicas have.
 *
 * @param logStartOffset the start of the saved log. Lower offsets need no records
 * @param toOffset is excluded
 */
public record RestoredRange(long logStartOffset, long fromOffset, long toOffset) {
    public static final short ACKS = -15_001;

    /** Only asks for the log's end. */
    public static final RestoredRange NONE = new RestoredRange(0, 0, 0);

    private static final int TAG = PrivateTags.RESTORED_RANGE;
    private static final int BYTES = 24;

    public ProduceRequest.PartitionProduceData with(int partition, ByteBuffer batches) {
        ByteBuffer data = ByteBuffer.allocate(BYTES)
                .putLong(logStartOffset)
                .putLong(fromOffset)
                .putLong(toOffset);
        return new ProduceRequest.PartitionProduceData()
                .index(partition)
                .records(new BufferRecords(batches))
                .unknownTaggedFields(List.of(new RawTaggedField(TAG, data.array())));
    }

    public static Optional<RestoredRange> in(ProduceRequest.PartitionProduceData partition) {
        return partition.unknownTaggedFields().stream()
                .filter(field -> field.tag() == TAG && field.data().length == BYTES)
                .map(field -> ByteBuffer.wrap(field.data()))
                .map(data -> new RestoredRange(data.getLong(), data.getLong(), data.getLong()))
                .findFirst();
    }

    /** True if the bytes are whole, intact batches, in order and within this range. */
    public boolean holds(ByteBuffer batches) {
        BatchCursor cursor = new BatchCursor(batches);
        long next = Math.max(0, fromOffset);
        try {
            while (cursor.advance()) {
                RecordBatch batch = cursor.batch();
                if (batch.magic() != RecordBatch.MAGIC
                        || !batch.isCrcValid()
                        || batch.baseOffset() < next
                        || batch.nextOffset() <= batch.baseOffset()) {
                    return false;
                }
                next = batch.nextOffset();
            }
        } catch (MalformedMessage malformed) {
            return false;
        }
        return cursor.remaining() == 0 && next <= toOffset;
    }
}
