package io.ottla.broker.api.produce;

import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.Sequence;
import java.nio.ByteBuffer;

/** The place of a batch among those of its idempotent producer. It outlives the request's memory. */
record BatchSequence(long producerId, short epoch, int first) {

    /** Reads only the header of a batch, which may be unchecked. Null unless its producer is idempotent. */
    static BatchSequence of(ByteBuffer bytes) {
        if (bytes.remaining() < RecordBatch.HEADER_SIZE) {
            return null;
        }
        RecordBatch batch = RecordBatch.at(bytes, bytes.position());
        return batch.magic() == RecordBatch.MAGIC && batch.hasProducerId() && batch.baseSequence() >= 0
                ? new BatchSequence(batch.producerId(), batch.producerEpoch(), batch.baseSequence())
                : null;
    }

    /** Compares two batches of one producer for one partition. A new epoch begins its sequence anew. */
    boolean precedes(BatchSequence other) {
        int distance = Sequence.minus(other.first, first);
        return other.epoch == epoch && distance > 0 && distance < Integer.MAX_VALUE / 2;
    }
}
