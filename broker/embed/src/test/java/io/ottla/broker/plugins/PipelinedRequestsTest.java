package io.ottla.broker.plugins;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.Settings;
import io.ottla.broker.net.FrameClient;
import io.ottla.broker.net.dispatch.Calls;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.message.CreateTopicsRequest;
import io.ottla.wire.message.CreateTopicsResponse;
import io.ottla.wire.message.DeleteTopicsRequest;
import io.ottla.wire.message.DeleteTopicsResponse;
import io.ottla.wire.message.ProduceRequest;
import io.ottla.wire.message.ProduceResponse;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The requests of one connection take effect in their order, although plug-ins are asked on other threads. */
@Tag("full")
class PipelinedRequestsTest {
    private static final int VERSION = 5;

    private static Ottla broker;

    @BeforeAll
    static void start() {
        broker = Ottla.start(Settings.builder()
                .listen("localhost", 0)
                .temporaryData()
                .set("create.topic.policy.class.name", EmbeddedPluginsTest.Rules.class.getName())
                .set("authorizer.class.name", EmbeddedPluginsTest.Rights.class.getName())
                .set("super.users", "User:ANONYMOUS")
                .set("compression.type", "gzip")
                .build());
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @Test
    void aDeletionDoesNotOvertakeTheCreation() throws IOException {
        byte[] deletion = Calls.request(
                ApiKey.DELETE_TOPICS,
                VERSION,
                0,
                new DeleteTopicsRequest().topicNames(List.of("brief")).timeoutMs(60_000));
        try (FrameClient client = connect()) {
            for (int round = 0; round < 3; round++) {
                client.send(creation("brief"));
                client.send(deletion);

                awaitCreation(client);
                var deleted =
                        Calls.response(client.read(), ApiKey.DELETE_TOPICS, VERSION, 0, DeleteTopicsResponse::read);
                assertThat(deleted.responses().getFirst().errorCode()).isZero();
            }
        }
    }

    @Test
    void smallBatchesDoNotOvertakeThoseThatTakeLongToPack() throws IOException {
        try (FrameClient client = connect()) {
            for (String topic : List.of("a", "b")) {
                client.send(creation(topic));
                awaitCreation(client);
            }
            client.send(produce(500_000, "a", "b"));
            client.send(produce(1, "a", "b"));

            for (long offset = 0; offset < 2; offset++) {
                var response = Calls.response(client.read(), ApiKey.PRODUCE, VERSION, 0, ProduceResponse::read);
                assertThat(response.responses())
                        .extracting(
                                topic -> topic.partitionResponses().getFirst().baseOffset())
                        .containsExactly(offset, offset);
            }
        }
    }

    private static FrameClient connect() throws IOException {
        Endpoint address = broker.endpoints().getFirst();
        return new FrameClient(new InetSocketAddress(address.host(), address.port()));
    }

    private static byte[] creation(String name) {
        var topic = new CreateTopicsRequest.CreatableTopic()
                .name(name)
                .numPartitions(1)
                .replicationFactor((short) 1);
        return Calls.request(ApiKey.CREATE_TOPICS, VERSION, 0, new CreateTopicsRequest().topics(List.of(topic)));
    }

    private static void awaitCreation(FrameClient client) throws IOException {
        var response = Calls.response(client.read(), ApiKey.CREATE_TOPICS, VERSION, 0, CreateTopicsResponse::read);
        assertThat(response.topics().getFirst().errorCode()).isZero();
    }

    private static byte[] produce(int valueBytes, String... topics) {
        MemoryRecords batch = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[valueBytes]));
        var partition = new ProduceRequest.PartitionProduceData().records(new BufferRecords(batch.buffer()));
        var data = Stream.of(topics)
                .map(name -> new ProduceRequest.TopicProduceData().name(name).partitionData(List.of(partition)))
                .toList();
        return Calls.request(
                ApiKey.PRODUCE, VERSION, 0, new ProduceRequest().acks((short) 1).topicData(data));
    }
}
