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
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The log of the only in-sync replica fails while the other replica's broker is down. An operator then repairs the log,
 * or takes it away.
 */
@Timeout(300)
@Tag("full")
class FailedLogInClusterTest {
    private static final TopicPartition PARTITION = new TopicPartition("orders", 0);
    private static final long POLL_MS = 20;

    @TempDir
    private Path folder;

    private ThreeNodes cluster;
    private ClusterNode leader;
    private ClusterNode follower;
    private Map<String, Object> client;
    private long intactBytes;

    @BeforeEach
    void failTheLeadersLog() throws Exception {
        cluster = new ThreeNodes(folder);
        ClusterNode controller = cluster.keepOne();
        cluster.start(ThreeNodes.Voters.DYNAMIC, "broker,controller", "PLAINTEXT://127.0.0.1:0");
        leader = cluster.join(2, folder.resolve("leader"));
        follower = cluster.join(3, folder.resolve("follower"));
        cluster.nodes.addAll(0, List.of(leader, follower));
        client = Map.of("bootstrap.servers", controller.bootstrapServers());
        try (Admin admin = Admin.create(client)) {
            admin.createTopics(List.of(new NewTopic("orders", Map.of(0, List.of(leader.id, follower.id)))))
                    .all()
                    .get();
        }

        write("on both");
        follower.close();
        write("on the leader");
        leader.close();

        intactBytes = Files.size(segment());
        // No segment can be this long. The added bytes take no space on the disk.
        resizeSegment(Integer.MAX_VALUE + 1L);
        // A start ends after the controller has learned of the failed log.
        leader.start();
        leader.close();
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void theRepairedLogLeadsWithAllRecords() throws IOException {
        resizeSegment(intactBytes);

        leader.start();

        assertThat(read()).containsExactly("on both", "on the leader");
    }

    @Test
    void anEmptyLogInItsPlaceWaitsForTheOtherReplica() throws IOException {
        Files.move(segment().getParent(), folder.resolve("orders-0"));

        leader.start();
        follower.start();

        assertThat(read()).containsExactly("on both");
    }

    private Path segment() {
        return leader.data().resolve("orders-0").resolve("00000000000000000000.log");
    }

    private void resizeSegment(long bytes) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(segment().toFile(), "rw")) {
            file.setLength(bytes);
        }
    }

    private void write(String value) throws Exception {
        try (Producer<String, String> producer =
                new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("orders", value)).get();
        }
    }

    private List<String> read() {
        try (Consumer<String, String> consumer =
                new KafkaConsumer<>(client, new StringDeserializer(), new StringDeserializer())) {
            long endOffset = consumer.endOffsets(List.of(PARTITION)).get(PARTITION);
            consumer.assign(List.of(PARTITION));
            consumer.seek(PARTITION, 0);
            List<String> values = new ArrayList<>();
            while (values.size() < endOffset) {
                consumer.poll(Duration.ofMillis(POLL_MS)).forEach(record -> values.add(record.value()));
            }
            return values;
        }
    }
}
