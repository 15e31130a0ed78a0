package io.ottla.broker.node.simulation;

import io.ottla.storage.log.LogSlice;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.message.FetchResponse;
import io.ottla.wire.message.FetchResponse.FetchableTopicResponse;
import io.ottla.wire.message.FetchResponse.PartitionData;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Reads the records of fetch responses from log files. Simulated connections use this in place of sendfile. */
final class SentRecords {
    private SentRecords() {}

    /**
     * Puts the bytes of the records into the response. Returns false if a log was truncated since the response was
     * built. A real connection would break then.
     */
    static boolean read(FetchResponse response) {
        boolean complete = true;
        for (FetchableTopicResponse topic : response.responses()) {
            for (PartitionData data : topic.partitions()) {
                if (data.records() instanceof LogSlice slice) {
                    ByteBuffer bytes = ByteBuffer.allocate(slice.sizeInBytes());
                    try {
                        slice.copyTo(bytes);
                    } catch (IOException truncated) {
                        complete = false;
                    } finally {
                        slice.release();
                    }
                    data.records(new BufferRecords(bytes.flip()));
                }
            }
        }
        return complete;
    }
}
