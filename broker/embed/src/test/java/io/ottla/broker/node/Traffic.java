package io.ottla.broker.node;

import io.ottla.broker.Ottla;
import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.broker.config.Endpoint;
import io.ottla.broker.net.FrameClient;
import io.ottla.broker.net.dispatch.Calls;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.message.FindCoordinatorRequest;
import io.ottla.wire.message.MetadataRequest;
import io.ottla.wire.message.MetadataRequest.MetadataRequestTopic;
import io.ottla.wire.message.OffsetCommitRequest;
import io.ottla.wire.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.ottla.wire.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import io.ottla.wire.message.OffsetCommitResponse;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;

/** For tests: sends requests that change the metrics of a broker. */
public final class Traffic {
    // Versions of the APIs.
    private static final int METADATA_BY_NAME = 12;
    private static final int FIND_COORDINATOR = 6;
    private static final int OFFSET_COMMIT_BY_NAME = 9;

    private Traffic() {}

    /** Produces one record to the new topic {@code t}, and one to a partition that does not exist. */
    public static void produce(Ottla broker) throws IOException {
        Endpoint at = broker.endpoints().getFirst();
        try (FrameClient client = new FrameClient(new InetSocketAddress(at.host(), at.port()))) {
            MetadataRequest create = new MetadataRequest().topics(List.of(new MetadataRequestTopic().name("t")));
            client.send(Calls.request(ApiKey.METADATA, METADATA_BY_NAME, 1, create));
            client.read();
            for (int partition : new int[] {0, 1}) {
                client.send(Calls.request(
                        ApiKey.PRODUCE,
                        Requests.PRODUCE,
                        2 + partition,
                        Requests.produceRequest(
                                -1, "t", partition, Records.batch(System.currentTimeMillis(), "record"))));
                client.read();
            }
        }
    }

    /** Commits an offset of partition 0 of the topic {@code t}, as soon as the group has a coordinator. */
    public static void commit(Ottla broker, String group, long offset) throws IOException {
        Endpoint at = broker.endpoints().getFirst();
        OffsetCommitRequest request = new OffsetCommitRequest()
                .groupId(group)
                .topics(List.of(new OffsetCommitRequestTopic()
                        .name("t")
                        .partitions(List.of(new OffsetCommitRequestPartition().committedOffset(offset)))));
        try (FrameClient client = new FrameClient(new InetSocketAddress(at.host(), at.port()))) {
            short error;
            do {
                // Creates the coordinator's topic.
                FindCoordinatorRequest find = new FindCoordinatorRequest().coordinatorKeys(List.of(group));
                client.send(Calls.request(ApiKey.FIND_COORDINATOR, FIND_COORDINATOR, 1, find));
                client.read();
                client.send(Calls.request(ApiKey.OFFSET_COMMIT, OFFSET_COMMIT_BY_NAME, 2, request));
                error = Calls.response(
                                client.read(),
                                ApiKey.OFFSET_COMMIT,
                                OFFSET_COMMIT_BY_NAME,
                                2,
                                OffsetCommitResponse::read)
                        .topics()
                        .getFirst()
                        .partitions()
                        .getFirst()
                        .errorCode();
            } while (error != 0);
        }
    }
}
