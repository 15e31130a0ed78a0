package io.ottla.broker.schemas;

import static io.ottla.broker.schemas.ScriptedSchemas.framed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.Ottla;
import io.ottla.broker.api.Records;
import io.ottla.broker.config.Settings;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Kafka's producer goes on after a refusal. The broker lacks the registry's listener, and reads its topic all the same. */
@Tag("full")
@Timeout(120)
class ValidatedProducerTest {
    private static final int UNKNOWN_ID = 999;
    private static final AtomicInteger IDS = new AtomicInteger();

    private static Ottla broker;
    private static Admin admin;

    private int id;
    private String topic;

    @BeforeAll
    static void start() throws Exception {
        broker = Ottla.start(Settings.builder()
                .set("listeners", "PLAINTEXT://localhost:0")
                .set("transaction.state.log.num.partitions", "1")
                .temporaryData()
                .build());
        admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()));
        create("_schemas", Map.of("cleanup.policy", "compact"));
    }

    @AfterAll
    static void stop() {
        admin.close();
        broker.close();
    }

    private static void create(String name, Map<String, String> configs) throws Exception {
        admin.createTopics(List.of(new NewTopic(name, 1, (short) 1).configs(configs)))
                .all()
                .get();
    }

    /** Creates a topic, and registers its schema as another registry would. */
    private void createTopic(String validation) throws Exception {
        id = IDS.incrementAndGet();
        topic = "orders" + id;
        create(topic, Map.of("ottla.value.schema.validation", validation));
        String version = "\"subject\":\"" + topic + "-value\",\"version\":1";
        String key = "{\"keytype\":\"SCHEMA\"," + version + ",\"magic\":1}";
        String value = "{" + version + ",\"id\":" + id + ",\"schema\":\"name\",\"deleted\":false}";
        try (Producer<byte[], byte[]> producer = producer(Map.of())) {
            producer.send(new ProducerRecord<>("_schemas", Records.bytes(key), Records.bytes(value)))
                    .get();
        }
    }

    private static Producer<byte[], byte[]> producer(Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(more);
        settings.put("bootstrap.servers", broker.bootstrapServers());
        settings.put("retry.backoff.ms", 5);
        return new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    }

    private Future<RecordMetadata> send(Producer<byte[], byte[]> producer, int schemaId, String payload) {
        // Two short records would fit into one batch, even with batch.size=0.
        return producer.send(new ProducerRecord<>(topic, framed(schemaId, payload + " ".repeat(200))));
    }

    /** Reads the committed payloads, up to the given one. */
    private List<String> readUpTo(String last) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                broker.bootstrapServers(),
                "isolation.level",
                "read_committed",
                "auto.offset.reset",
                "earliest",
                "fetch.max.wait.ms",
                10);
        List<String> payloads = new ArrayList<>();
        try (var consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            while (!payloads.contains(last)) {
                consumer.poll(Duration.ofMillis(50))
                        .forEach(record -> payloads.add(new String(record.value(), StandardCharsets.US_ASCII)
                                .substring(5)
                                .strip()));
            }
        }
        return payloads;
    }

    @ParameterizedTest
    @CsvSource({"id, true, none", "full, true, lz4", "id, false, gzip"})
    void goodRecordsKeepTheirOrderBetweenRefusedOnes(String validation, boolean isIdempotent, String compression)
            throws Exception {
        createTopic(validation);
        List<String> good = new ArrayList<>();
        List<Future<RecordMetadata>> accepted = new ArrayList<>();
        List<Future<RecordMetadata>> refused = new ArrayList<>();
        // Each record is a batch, so that several are in flight.
        try (Producer<byte[], byte[]> producer = producer(
                Map.of("enable.idempotence", isIdempotent, "compression.type", compression, "batch.size", 0))) {
            for (int i = 0; i < 30; i++) {
                if (i % 10 == 3) {
                    refused.add(send(producer, UNKNOWN_ID, "name"));
                }
                good.add("name " + i);
                accepted.add(send(producer, id, good.getLast()));
            }
        }

        assertThat(refused)
                .allSatisfy(result -> assertThatThrownBy(result::get)
                        .hasCauseInstanceOf(InvalidRecordException.class)
                        .hasMessageContaining("id 999, which the subject " + topic + "-value lacks"));
        for (Future<RecordMetadata> result : accepted) {
            result.get();
        }
        assertThat(readUpTo(good.getLast())).isEqualTo(good);
    }

    @Test
    void aTransactionalProducerAbortsAndGoesOn() throws Exception {
        createTopic("full");
        try (Producer<byte[], byte[]> producer = producer(Map.of("transactional.id", topic))) {
            producer.initTransactions();
            producer.beginTransaction();
            send(producer, id, "name aborted").get();
            assertThatThrownBy(send(producer, id, "age")::get)
                    .isInstanceOf(ExecutionException.class)
                    .hasMessageContaining("the field name is missing");
            producer.abortTransaction();

            producer.beginTransaction();
            send(producer, id, "name committed").get();
            producer.commitTransaction();
        }

        assertThat(readUpTo("name committed")).containsExactly("name committed");
    }

    @Test
    void aProducerWithoutAcksIsServed() throws Exception {
        createTopic("full");
        try (Producer<byte[], byte[]> producer = producer(Map.of("acks", "0", "batch.size", 0))) {
            send(producer, id, "name first").get();
            send(producer, id, "name second").get();

            assertThat(readUpTo("name second")).containsExactly("name first", "name second");
        }
    }
}
