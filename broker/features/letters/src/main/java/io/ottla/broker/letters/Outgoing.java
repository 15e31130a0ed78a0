package io.ottla.broker.letters;

import io.ottla.storage.TopicPartition;
import io.ottla.wire.batch.BatchRecord;
import io.ottla.wire.batch.RecordHeader;
import io.ottla.wire.io.Uuid;
import java.nio.ByteBuffer;

/**
 * The record of a letter, on its way to a partition.
 *
 * @param source the topic in which the record has failed; empty text if that is unknown
 */
public record Outgoing(Position letter, String source, Uuid topicId, TopicPartition target, BatchRecord record) {
    /** Stands for the lengths and numbers of a record or a header, and for its objects. */
    private static final int OVERHEAD_BYTES = 64;

    long bytes() {
        return bytesOf(record);
    }

    static long bytesOf(BatchRecord record) {
        long bytes = OVERHEAD_BYTES + bytesOf(record.key()) + bytesOf(record.value());
        for (RecordHeader header : record.headers()) {
            bytes += OVERHEAD_BYTES + header.key().length() + bytesOf(header.value());
        }
        return bytes;
    }

    private static long bytesOf(ByteBuffer part) {
        return part == null ? 0 : part.remaining();
    }
}
