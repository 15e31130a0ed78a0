package io.ottla.compat.cluster;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Target;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.serialization.StringSerializer;

/** Requests whose number and size are the same in each run. */
final class CountedLoad {
    static final TopicPartition PARTITION = new TopicPartition("counted.load", 0);
    /** The size of each batch that {@link #write} sends. */
    static final long BATCH_BYTES = 70;

    private static final short FETCH_BY_NAME = 12;

    private CountedLoad() {}

    /** Creates the topic, and waits for its leader. Records need a key, and must be small. */
    static void create(Admin admin, List<Integer> replicas) {
        Topics.create(
                admin,
                new NewTopic(PARTITION.topic(), Map.of(0, replicas))
                        .configs(Map.of("cleanup.policy", "compact,delete", "max.message.bytes", "500")));
        Clients.ask(
                () -> admin.listOffsets(Map.of(PARTITION, OffsetSpec.latest())).all());
    }

    private static KafkaProducer<String, String> producer(Target broker) {
        return new KafkaProducer<>(
                Map.of("bootstrap.servers", broker.bootstrap(), "enable.idempotence", false),
                new StringSerializer(),
                new StringSerializer());
    }

    static void write(Target broker, int batches) throws Exception {
        try (KafkaProducer<String, String> producer = producer(broker)) {
            for (int i = 0; i < batches; i++) {
                producer.send(new ProducerRecord<>(PARTITION.topic(), "k", "v")).get();
            }
        }
    }

    /** Sends a record that is too large, and one without a key. */
    static void writeRefused(Target broker) {
        try (KafkaProducer<String, String> producer = producer(broker)) {
            assertThatThrownBy(producer.send(new ProducerRecord<>(PARTITION.topic(), "k", "v".repeat(600)))::get)
                    .hasMessageContaining("RecordTooLarge");
            assertThatThrownBy(producer.send(new ProducerRecord<>(PARTITION.topic(), "v"))::get)
                    .hasMessageContaining("InvalidRecord");
        }
    }

    /** Sends one Fetch request. A consumer would send a varying number. */
    static void fetch(Target broker, long offset) throws IOException {
        var wanted = new FetchRequest.PartitionData(Uuid.ZERO_UUID, offset, -1, 100_000, Optional.empty());
        ByteBuffer request = FetchRequest.Builder.forConsumer(FETCH_BY_NAME, 50, 1, Map.of(PARTITION, wanted))
                .build(FETCH_BY_NAME)
                .serializeWithHeader(new RequestHeader(ApiKeys.FETCH, FETCH_BY_NAME, "counted", 1));
        try (Socket socket =
                new Socket(broker.settings().host(), broker.settings().port())) {
            socket.setSoTimeout(60_000);
            byte[] frame = new byte[Integer.BYTES + request.remaining()];
            ByteBuffer.wrap(frame).putInt(request.remaining()).put(request);
            socket.getOutputStream().write(frame);
            DataInputStream answer = new DataInputStream(socket.getInputStream());
            answer.skipNBytes(answer.readInt());
        }
    }
}
