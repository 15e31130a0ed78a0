package io.ottla.broker.status.lag;

import io.ottla.wire.batch.RecordBatch;
import java.nio.ByteBuffer;

/**
 * The facts about a batch that the age of a lag needs.
 *
 * @param timestamp of the first record; {@link RecordBatch#NO_TIMESTAMP} if it is unknown
 * @param isBlank true if it has nothing for consumers: it is a transaction's marker, or compaction has emptied it
 */
public record BatchHeader(long timestamp, long nextOffset, boolean isBlank) {
    static final BatchHeader UNKNOWN = new BatchHeader(RecordBatch.NO_TIMESTAMP, -1, false);

    /** Reads the header with which {@code bytes} begin. */
    static BatchHeader in(ByteBuffer bytes) {
        RecordBatch batch = RecordBatch.at(bytes, bytes.position());
        if (bytes.remaining() < RecordBatch.HEADER_SIZE || batch.magic() != RecordBatch.MAGIC) {
            return UNKNOWN;
        }
        // A compacted batch can have a delete horizon in the place of its first timestamp.
        long timestamp = batch.deleteHorizonMs().isPresent() ? batch.maxTimestamp() : batch.baseTimestamp();
        return new BatchHeader(timestamp, batch.nextOffset(), batch.isControl() || batch.recordCount() == 0);
    }
}
