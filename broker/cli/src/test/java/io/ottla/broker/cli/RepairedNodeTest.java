package io.ottla.broker.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.cluster.OttlaCluster;
import io.ottla.broker.config.Settings;
import io.ottla.broker.net.LogLines;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Nodes start and serve after the steps of {@code ottla repair}. */
@Tag("full")
@Timeout(180)
class RepairedNodeTest {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    @TempDir
    private Path data;

    private Ottla start() {
        return Ottla.start(Settings.builder()
                .listen("127.0.0.1", 0)
                .data(data)
                .set("transaction.state.log.num.partitions", "1")
                .build());
    }

    private static void repair(String step, Path folder) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream lines = new PrintStream(output, true, UTF_8);
        assertThat(new RepairProgram(lines, lines).run("repair", step, folder.toString()))
                .as(() -> output.toString(UTF_8))
                .isZero();
    }

    private static Admin admin(String servers) {
        return Admin.create(Map.of("bootstrap.servers", servers));
    }

    private static void createTopic(Admin admin, int replicas) throws Exception {
        admin.createTopics(List.of(new NewTopic(ORDERS.topic(), 1, (short) replicas)))
                .all()
                .get();
    }

    /** Aborts one record, and commits another. */
    private static void write(String servers) throws Exception {
        try (Producer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", servers, "transactional.id", "shop"),
                new StringSerializer(),
                new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(ORDERS.topic(), "aborted")).get();
            producer.abortTransaction();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(ORDERS.topic(), "committed")).get();
            producer.commitTransaction();
        }
        assertThat(read(servers)).containsExactly("committed");
    }

    private static List<String> read(String servers) {
        List<String> values = new ArrayList<>();
        try (Consumer<String, String> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", servers, "isolation.level", "read_committed", "fetch.max.wait.ms", 20),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.assign(List.of(ORDERS));
            consumer.seekToBeginning(List.of(ORDERS));
            while (!values.contains("committed")) {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
            }
        }
        return values;
    }

    private void fill() throws Exception {
        try (Ottla node = start();
                Admin admin = admin(node.bootstrapServers())) {
            createTopic(admin, 1);
            write(node.bootstrapServers());
        }
    }

    private Path stray() throws IOException {
        try (Stream<Path> all = Files.list(data)) {
            return all.filter(path -> path.toString().endsWith("-stray"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    @Test
    void aTopicThatWasCreatedAgainGetsTheRecordsOfAnAdoptedLog() throws Exception {
        fill();
        repair("set-aside", data.resolve(ORDERS.toString()));
        try (Ottla node = start();
                Admin admin = admin(node.bootstrapServers())) {
            admin.deleteTopics(List.of(ORDERS.topic())).all().get();
            createTopic(admin, 1);
        }
        repair("adopt", stray());

        try (Ottla node = start()) {
            assertThat(read(node.bootstrapServers())).containsExactly("committed");
        }
    }

    @Test
    void anAdoptedLogDoesNotInheritTheStartOfTheLogThatItReplaces() throws Exception {
        fill();
        repair("set-aside", data.resolve(ORDERS.toString()));
        Path stray = stray();
        try (Ottla node = start();
                Admin admin = admin(node.bootstrapServers())) {
            write(node.bootstrapServers());
            admin.deleteRecords(Map.of(ORDERS, RecordsToDelete.beforeOffset(-1)))
                    .all()
                    .get();
        }
        repair("adopt", stray);

        try (Ottla node = start();
                Admin admin = admin(node.bootstrapServers())) {
            var start = admin.listOffsets(Map.of(ORDERS, OffsetSpec.earliest())).partitionResult(ORDERS);
            assertThat(start.get().offset()).isZero();
            assertThat(read(node.bootstrapServers())).containsExactly("committed");
        }
    }

    @Test
    void rebuiltIndexesHideAbortedRecordsAgain() throws Exception {
        fill();
        Path log = data.resolve(ORDERS.toString());
        Files.delete(log.resolve("00000000000000000000.txnindex"));
        try (Ottla node = start()) {
            assertThat(read(node.bootstrapServers())).contains("aborted");
        }
        repair("reindex", log);

        try (Ottla node = start()) {
            assertThat(read(node.bootstrapServers())).containsExactly("committed");
        }
    }

    @Test
    void aControllerCatchesUpAsAnOldCopyAndWithoutItsMetadata() throws Exception {
        try (OttlaCluster cluster = OttlaCluster.start(3);
                Admin admin = admin(cluster.bootstrapServers())) {
            createTopic(admin, 3);
            Path folder = Path.of(admin.describeLogDirs(List.of(3))
                    .allDescriptions()
                    .get()
                    .get(3)
                    .keySet()
                    .iterator()
                    .next());
            catchesUpAfter(cluster, "rolled-back", folder);
            catchesUpAfter(cluster, "set-aside", folder.resolve("__cluster_metadata-0"));
            assertThat(folder.resolve(ORDERS.toString())).exists();
        }
    }

    private static void catchesUpAfter(OttlaCluster cluster, String step, Path folder) throws InterruptedException {
        cluster.stop(3);
        repair(step, folder);
        try (LogLines log = new LogLines("io.ottla.controller.driver.VoterFiles")) {
            cluster.restart(3);
            while (!log.everything().contains("Controller 3 has caught up")) {
                Thread.sleep(20);
            }
        }
    }
}
