package io.ottla.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A consumer of Kafka's library reads from the replica in its rack (KIP-392). */
@Timeout(300)
@Tag("full")
class ReadFromOwnRackTest {
    private static final TopicPartition PARTITION = new TopicPartition("orders", 0);
    private static final int BYTES = 100_000;
    private static final String SELECTOR = "org.apache.kafka.common.replica.RackAwareReplicaSelector";

    private static OttlaCluster start() throws Exception {
        OttlaCluster cluster = OttlaCluster.start(
                List.of(0, 0, 0),
                (id, settings) -> settings.set("broker.rack", "rack-" + id).set("replica.selector.class", SELECTOR));
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            // The first replica leads.
            admin.createTopics(List.of(new NewTopic("orders", Map.of(0, List.of(1, 2, 3)))))
                    .all()
                    .get();
        }
        return cluster;
    }

    private static Producer<byte[], byte[]> producer(OttlaCluster cluster) {
        return producer(cluster, Map.of());
    }

    private static Producer<byte[], byte[]> producer(OttlaCluster cluster, Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(more);
        settings.put("bootstrap.servers", cluster.bootstrapServers());
        return new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    }

    private static Consumer<byte[], byte[]> consumer(OttlaCluster cluster, String rack) {
        return consumer(cluster, rack, Map.of());
    }

    private static Consumer<byte[], byte[]> consumer(OttlaCluster cluster, String rack, Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(more);
        settings.put("bootstrap.servers", cluster.bootstrapServers());
        settings.put("client.rack", rack);
        settings.put("auto.offset.reset", "earliest");
        Consumer<byte[], byte[]> consumer =
                new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        consumer.assign(List.of(PARTITION));
        return consumer;
    }

    private static void send(Producer<byte[], byte[]> producer, int count) throws Exception {
        for (int i = 0; i < count; i++) {
            producer.send(new ProducerRecord<>("orders", 0, null, new byte[BYTES]))
                    .get();
        }
    }

    private static List<Long> read(Consumer<byte[], byte[]> consumer, int count) {
        List<Long> offsets = new ArrayList<>();
        while (offsets.size() < count) {
            consumer.poll(Duration.ofMillis(100)).forEach(record -> offsets.add(record.offset()));
        }
        return offsets;
    }

    /** The bytes that the consumer has got from a broker. */
    private static double received(Consumer<byte[], byte[]> consumer, int broker) {
        return consumer.metrics().values().stream()
                .filter(metric -> metric.metricName().name().equals("incoming-byte-total")
                        && ("node-" + broker).equals(metric.metricName().tags().get("node-id")))
                .mapToDouble(metric -> (Double) metric.metricValue())
                .sum();
    }

    @Test
    void theFollowerInTheRackSendsTheRecords() throws Exception {
        try (OttlaCluster cluster = start();
                Producer<byte[], byte[]> producer = producer(cluster);
                Consumer<byte[], byte[]> consumer = consumer(cluster, "rack-3")) {
            send(producer, 5);
            assertThat(read(consumer, 5)).containsExactly(0L, 1L, 2L, 3L, 4L);
            send(producer, 1);
            assertThat(read(consumer, 1)).containsExactly(5L);

            assertThat(received(consumer, 3)).isGreaterThan(6 * BYTES);
            assertThat(received(consumer, 1)).isLessThan(BYTES);
        }
    }

    @Test
    void theFollowerKnowsWhichTransactionsWereAborted() throws Exception {
        try (OttlaCluster cluster = start();
                Producer<byte[], byte[]> producer = producer(cluster, Map.of("transactional.id", "orders"));
                Consumer<byte[], byte[]> consumer =
                        consumer(cluster, "rack-3", Map.of("isolation.level", "read_committed"))) {
            producer.initTransactions();
            producer.beginTransaction();
            send(producer, 2);
            producer.abortTransaction();
            producer.beginTransaction();
            send(producer, 2);
            producer.commitTransaction();

            // Offset 2 is the marker of the first transaction.
            assertThat(read(consumer, 2)).containsExactly(3L, 4L);
            assertThat(received(consumer, 3)).isGreaterThan(2 * BYTES);
        }
    }

    @Test
    void aConsumerOfAnotherRackReadsFromTheLeader() throws Exception {
        try (OttlaCluster cluster = start();
                Producer<byte[], byte[]> producer = producer(cluster);
                Consumer<byte[], byte[]> consumer = consumer(cluster, "elsewhere")) {
            send(producer, 2);
            assertThat(read(consumer, 2)).containsExactly(0L, 1L);
            assertThat(received(consumer, 1)).isGreaterThan(2 * BYTES);
        }
    }

    @Test
    void noRecordIsMissedWhenBrokersStop() throws Exception {
        try (OttlaCluster cluster = start();
                Producer<byte[], byte[]> producer = producer(cluster);
                Consumer<byte[], byte[]> consumer = consumer(cluster, "rack-3")) {
            List<Long> offsets = new ArrayList<>();
            for (int stopped : new int[] {1, 3, 2}) {
                send(producer, 1);
                offsets.addAll(read(consumer, 1));
                cluster.stop(stopped);
                send(producer, 1);
                offsets.addAll(read(consumer, 1));
                cluster.restart(stopped);
            }
            assertThat(offsets).containsExactly(0L, 1L, 2L, 3L, 4L, 5L);
        }
    }
}
