package io.ottla.broker.observe.console;

import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchResponse;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Reads batches of one partition. Each read is one Fetch request without a session. The request does not wait for new
 * records.
 */
final class Fetches {
    private Fetches() {}

    /** A partition, and the broker that leads it. */
    record Source(Uuid topicId, TopicPartition partition, int leader) {}

    /**
     * Reads batches, beginning with the one that holds {@code offset}.
     *
     * @param bytesMax the most bytes to read; a larger first batch is still read whole
     * @return the batches; if there are several, the last may be cut off
     * @throws Refusal when the broker refuses the read; with {@link Refusal#BAD_MESSAGE} if the first batch is damaged
     */
    static ByteBuffer read(ClusterClient client, Source source, long offset, int bytesMax) throws IOException, Refusal {
        FetchRequest request = new FetchRequest()
                .maxBytes(bytesMax)
                .sessionEpoch(-1)
                .topics(List.of(new FetchRequest.FetchTopic()
                        .topic(source.partition().topic())
                        .topicId(source.topicId())
                        .partitions(List.of(new FetchRequest.FetchPartition()
                                .partition(source.partition().partition())
                                .fetchOffset(offset)
                                .partitionMaxBytes(bytesMax)))));
        FetchResponse answer = client.ask(source.leader(), ApiKey.FETCH, request, FetchResponse::read);
        check(source, answer.errorCode());
        if (answer.responses().isEmpty()) {
            throw Refusal.unavailable(source.partition() + " was not read");
        }
        FetchResponse.PartitionData data =
                answer.responses().getFirst().partitions().getFirst();
        check(source, data.errorCode());
        return data.records() instanceof BufferRecords records ? records.buffer() : ByteBuffer.allocate(0);
    }

    private static void check(Source source, short errorCode) throws Refusal {
        if (errorCode == ErrorCode.OFFSET_OUT_OF_RANGE.code()) {
            throw Refusal.notFound(source.partition() + " has no such offset");
        }
        if (errorCode != ErrorCode.NONE.code()) {
            int status = errorCode == ErrorCode.CORRUPT_MESSAGE.code() ? Refusal.BAD_MESSAGE : 503;
            throw Refusal.of(status, source.partition().toString(), errorCode);
        }
    }
}
