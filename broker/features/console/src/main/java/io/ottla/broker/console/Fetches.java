package io.ottla.broker.console;

import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.LedPartition;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.Topics;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.MetadataResponse;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Asks the brokers for topics and batches, and turns their errors into the console's refusals. */
final class Fetches {
    private Fetches() {}

    /** Describes a topic, without creating it. */
    static MetadataResponse.MetadataResponseTopic topic(BrokerCalls client, String name) throws IOException, Refusal {
        var found = Topics.one(client, name);
        if (!found.isOk()) {
            throw Refusal.of(404, "topic " + name, found);
        }
        return found.value();
    }

    /**
     * Reads batches, beginning with the one that holds {@code offset}.
     *
     * @param bytesMax the most bytes to read; a larger first batch is still read whole
     * @return the batches; if there are several, the last may be cut off
     * @throws Refusal when the broker refuses the read; with {@link Refusal#BAD_MESSAGE} if the first batch is damaged
     */
    static ByteBuffer read(BrokerCalls client, LedPartition source, long offset, int bytesMax)
            throws IOException, Refusal {
        PartitionReads.Fetched fetched = PartitionReads.fetch(client, source, offset, bytesMax);
        check(source, fetched.errorCode());
        return fetched.batches().orElseThrow(() -> Refusal.unavailable(source.partition() + " was not read"));
    }

    private static void check(LedPartition source, short errorCode) throws Refusal {
        if (errorCode == ErrorCode.OFFSET_OUT_OF_RANGE.code()) {
            throw Refusal.notFound(source.partition() + " has no such offset");
        }
        if (errorCode != ErrorCode.NONE.code()) {
            // Damage is a storage error where other replicas may repair it.
            boolean isDamage =
                    errorCode == ErrorCode.CORRUPT_MESSAGE.code() || errorCode == ErrorCode.KAFKA_STORAGE_ERROR.code();
            int status = isDamage ? Refusal.BAD_MESSAGE : 503;
            throw Refusal.of(status, source.partition().toString(), Reply.of(errorCode, null));
        }
    }
}
