package io.ottla.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Kafka's consumer throws at a wrong CRC, and never fetches that batch again. So its first fetch must be sound. */
@Timeout(120)
@Tag("full")
class ChangedCachedByteTest {
    private static final String SELECTOR = "org.apache.kafka.common.replica.RackAwareReplicaSelector";
    private static final int RECORDS = 30;

    /** A broker sends younger records unchecked. */
    private static final Duration FRESH = Duration.ofMillis(500);

    @TempDir
    private static Path folder;

    private static OttlaCluster cluster;

    @BeforeAll
    static void start() throws IOException {
        cluster = OttlaCluster.start(
                Files.createDirectory(folder.resolve("cluster")),
                List.of(0, 0, 0),
                (id, settings) -> settings.set("broker.rack", "rack-" + id).set("replica.selector.class", SELECTOR));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    /** Broker 1 leads. The large records need several fetches. */
    @ParameterizedTest
    @CsvSource({"1, 100, false", "1, 100000, true", "3, 100000, false", "3, 100, true"})
    void aNewConsumerGetsEveryRecord(int broker, int valueBytes, boolean wasJustRead) throws Exception {
        TopicPartition partition = new TopicPartition("orders-" + broker + "-" + valueBytes, 0);
        List<String> values = IntStream.range(0, RECORDS)
                .mapToObj(index -> index + "x".repeat(valueBytes))
                .toList();
        write(partition, values);
        Thread.sleep(FRESH);
        if (wasJustRead) {
            assertThat(read(partition, broker).equals(values)).isTrue();
        }

        changeMiddleByte(partition, broker);

        assertThat(read(partition, broker).equals(values)).isTrue();
    }

    private static void write(TopicPartition partition, List<String> values) throws Exception {
        Map<String, Object> settings = Map.of("bootstrap.servers", cluster.bootstrapServers());
        try (Admin admin = Admin.create(settings);
                Producer<String, String> producer =
                        new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            admin.createTopics(List.of(new NewTopic(partition.topic(), Map.of(0, List.of(1, 2, 3)))))
                    .all()
                    .get();
            for (String value : values) {
                producer.send(new ProducerRecord<>(partition.topic(), value)).get();
            }
        }
    }

    private static List<String> read(TopicPartition partition, int nearBroker) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                cluster.bootstrapServers(),
                "client.rack",
                "rack-" + nearBroker,
                "auto.offset.reset",
                "earliest");
        List<String> values = new ArrayList<>();
        try (Consumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(partition));
            while (values.size() < RECORDS) {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
            }
        }
        return values;
    }

    private static void changeMiddleByte(TopicPartition partition, int broker) throws IOException {
        Path name = Path.of(partition.toString(), "00000000000000000000.log");
        try (Stream<Path> files = Files.walk(folder.resolve("cluster").resolve("broker-" + broker));
                RandomAccessFile file = new RandomAccessFile(
                        files.filter(path -> path.endsWith(name))
                                .findFirst()
                                .orElseThrow()
                                .toFile(),
                        "rw")) {
            file.seek(file.length() / 2 + 90);
            file.write('?');
        }
    }
}
