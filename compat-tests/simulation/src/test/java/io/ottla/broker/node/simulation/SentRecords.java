package io.ottla.broker.node.simulation;

import io.ottla.storage.log.read.LogSlice;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.io.Records;
import io.ottla.wire.message.FetchResponse;
import io.ottla.wire.message.ShareFetchResponse;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Reads the records of fetch responses from log files. Simulated connections use this in place of sendfile. */
final class SentRecords {
    private boolean areComplete = true;

    private SentRecords() {}

    /**
     * Puts the bytes of the records into the response. Returns false if a log was truncated since the response was
     * built. A real connection would break then.
     */
    static boolean read(ApiMessage response) {
        SentRecords sent = new SentRecords();
        if (response instanceof FetchResponse fetched) {
            fetched.responses()
                    .forEach(topic -> topic.partitions().forEach(data -> data.records(sent.copy(data.records()))));
        } else if (response instanceof ShareFetchResponse shared) {
            shared.responses()
                    .forEach(topic -> topic.partitions().forEach(data -> data.records(sent.copy(data.records()))));
        }
        return sent.areComplete;
    }

    private Records copy(Records records) {
        if (!(records instanceof LogSlice slice)) {
            return records;
        }
        ByteBuffer bytes = ByteBuffer.allocate(slice.sizeInBytes());
        try {
            slice.copyTo(bytes);
        } catch (IOException truncated) {
            areComplete = false;
        } finally {
            slice.release();
        }
        return new BufferRecords(bytes.flip());
    }
}
