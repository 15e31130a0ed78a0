package io.ottla.broker.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Endpoint;
import io.ottla.broker.net.FrameClient;
import io.ottla.broker.net.dispatch.Calls;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchResponse;
import io.ottla.wire.message.ListOffsetsRequest;
import io.ottla.wire.message.ListOffsetsResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A request stands behind a Fetch that waits for records. */
@Tag("full")
@Timeout(60)
class WaitingFetchTest {
    private static final int FETCH_VERSION = 12;
    private static final int LIST_VERSION = 7;
    private static final int CONSUMER = -1;
    private static final long LATEST = -1;

    private static Ottla broker;

    @BeforeAll
    static void start() {
        broker = Ottla.start();
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    /** A consumer computes its lag from the two answers. */
    @Test
    void theLatestOffsetIsNotBelowTheHighWatermarkOfTheFetch() throws Exception {
        produce();
        try (FrameClient client = connect()) {
            ByteArrayOutputStream both = new ByteArrayOutputStream();
            both.writeBytes(FrameClient.frame(fetchFrom(1)));
            both.writeBytes(FrameClient.frame(latestOffset()));
            client.sendBytes(both.toByteArray());

            produce();

            var fetched = Calls.response(client.read(), ApiKey.FETCH, FETCH_VERSION, 0, FetchResponse::read);
            var listed = Calls.response(client.read(), ApiKey.LIST_OFFSETS, LIST_VERSION, 1, ListOffsetsResponse::read);
            assertThat(fetched.responses().getFirst().partitions().getFirst().highWatermark())
                    .isEqualTo(2);
            assertThat(listed.topics().getFirst().partitions().getFirst().offset())
                    .isEqualTo(2);
        }
    }

    private static FrameClient connect() throws IOException {
        Endpoint address = broker.endpoints().getFirst();
        return new FrameClient(new InetSocketAddress(address.host(), address.port()));
    }

    private static void produce() throws Exception {
        Map<String, Object> settings = Map.of("bootstrap.servers", broker.bootstrapServers());
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("orders", "v")).get();
        }
    }

    private static byte[] fetchFrom(long offset) {
        var partition = new FetchRequest.FetchPartition().fetchOffset(offset).partitionMaxBytes(1000);
        var topic = new FetchRequest.FetchTopic().topic("orders").partitions(List.of(partition));
        var request = new FetchRequest().maxWaitMs(60_000).minBytes(1).topics(List.of(topic));
        return Calls.request(ApiKey.FETCH, FETCH_VERSION, 0, request);
    }

    private static byte[] latestOffset() {
        var partition = new ListOffsetsRequest.ListOffsetsPartition().timestamp(LATEST);
        var topic = new ListOffsetsRequest.ListOffsetsTopic().name("orders").partitions(List.of(partition));
        var request = new ListOffsetsRequest().replicaId(CONSUMER).topics(List.of(topic));
        return Calls.request(ApiKey.LIST_OFFSETS, LIST_VERSION, 1, request);
    }
}
