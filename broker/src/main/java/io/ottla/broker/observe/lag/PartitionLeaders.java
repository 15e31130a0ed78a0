package io.ottla.broker.observe.lag;

import io.ottla.storage.TopicPartition;
import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;

/** Tells where partitions end, and how old their batches are. The methods wait for the answers. */
interface PartitionLeaders extends LagAges.Timestamps {
    /**
     * Returns the offset after the last record that consumers may read. Partitions with an error are left out.
     *
     * @throws IOException when the leader does not answer
     */
    Map<TopicPartition, Long> ends(int leader, List<TopicPartition> partitions) throws IOException;

    /** The timestamp of the batch with which {@code bytes} begin. Its header is enough. */
    static long timestampIn(ByteBuffer bytes) {
        RecordBatch batch = RecordBatch.at(bytes, bytes.position());
        if (bytes.remaining() < RecordBatch.HEADER_SIZE || batch.magic() != RecordBatch.MAGIC) {
            return RecordBatch.NO_TIMESTAMP;
        }
        // A compacted batch can have a delete horizon in the place of its first timestamp.
        return batch.deleteHorizonMs().isPresent() ? batch.maxTimestamp() : batch.baseTimestamp();
    }
}
