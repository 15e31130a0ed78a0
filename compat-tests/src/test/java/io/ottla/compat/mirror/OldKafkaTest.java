package io.ottla.compat.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.compat.process.ZooKeeperKafka;
import io.ottla.compat.tool.ReferenceJvm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Mirrors old releases of Kafka, with what only they have: messages of the formats v0 and v1, and a compacted log that ends in a gap. */
@Tag("long")
class OldKafkaTest {
    private static final Map<String, Object> GROUP = Map.of("group.id", "readers", "group.protocol", "classic");
    private static final TopicPartition READ = new TopicPartition("v1", 0);

    @TempDir
    Path folder;

    private ZooKeeperKafka source;
    private Target mirror;

    private void start(ReferenceJvm release) {
        source = new ZooKeeperKafka(release, TargetSettings.in(folder.resolve("source")));
        mirror = TargetKind.OTTLA.create(TargetSettings.in(folder.resolve("mirror"))
                .with("ottla.mirror.old.bootstrap.servers", source.bootstrap()));
        mirror.launch();
        source.start();
        mirror.awaitReady();
    }

    @AfterEach
    void end() {
        mirror.close();
        source.end();
    }

    @ParameterizedTest
    @EnumSource(names = {"KAFKA_2_1", "KAFKA_2_3", "KAFKA_2_8"})
    void allRecordsKeepTheirOffsets(ReferenceJvm release) throws Exception {
        start(release);
        List<String> topics = List.of("v0", "v1", "table");
        writeOldFormat("v0", "0.9.0");
        writeOldFormat("v1", "0.10.2");
        writeTableThatEndsInAGap();
        try (var consumer = Clients.consumer(source, GROUP)) {
            consumer.commitSync(Map.of(READ, new OffsetAndMetadata(5)));
        }

        MirrorCommand.succeed(mirror, "start", "old", "--topics", ".*");
        assertThat(MirrorCommand.succeed(mirror, "promote", "old", "--quiet-seconds", "1"))
                .contains("table skips 9 offsets at its end");

        for (String topic : topics) {
            assertThat(read(mirror, topic)).as(topic).isNotEmpty().isEqualTo(read(source, topic));
            assertThat(send(mirror, topic, "none", "key", "own"))
                    .as("the next offset of %s", topic)
                    .isEqualTo(send(source, topic, "none", "key", "own"));
        }
        assertThat(read(mirror, "table").getLast()).startsWith("10 ");
        try (var consumer = Clients.consumer(mirror, GROUP)) {
            assertThat(consumer.committed(Set.of(READ)).get(READ).offset()).isEqualTo(5);
        }
    }

    /** Before Kafka 2.4, a request must name the number of replicas. */
    private void create(String topic, Map<String, String> configs) throws Exception {
        try (var admin = Clients.admin(source)) {
            admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1).configs(configs)))
                    .all()
                    .get();
        }
    }

    private void writeOldFormat(String topic, String version) throws Exception {
        create(topic, Map.of("message.format.version", version));
        for (String compression : List.of("none", "gzip", "snappy", "lz4")) {
            send(source, topic, compression, "key", "one", "two", "three");
        }
    }

    /** Leaves the files as the cleaner does when it removes the last batches before an empty segment. */
    private void writeTableThatEndsInAGap() throws Exception {
        create("table", Map.of("cleanup.policy", "compact"));
        long lastOffset = send(source, "table", "none", "kept", "only");
        source.stop();
        Files.createFile(source.dataFolder().resolve("table-0/%020d.log".formatted(lastOffset + 10)));
        source.start();
    }

    /** Sends the values as one batch, and returns the last offset. */
    private static long send(Target to, String topic, String compression, String key, String... values)
            throws Exception {
        Map<String, Object> settings =
                Map.of("enable.idempotence", false, "compression.type", compression, "linger.ms", 60_000);
        try (var producer = Clients.producer(to, settings)) {
            var sent = Stream.of(values)
                    .map(value -> producer.send(new ProducerRecord<>(topic, key, value)))
                    .toList();
            producer.flush();
            return sent.getLast().get().offset();
        }
    }

    /** A consumer never reaches the end of a log that ends in a gap, so this reads until no more records come. */
    private static List<String> read(Target from, String topic) {
        List<TopicPartition> partitions = List.of(new TopicPartition(topic, 0));
        List<String> records = new ArrayList<>();
        try (var consumer = Clients.consumer(from, Map.of())) {
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            for (int before = -1; records.isEmpty() || records.size() > before; ) {
                before = records.size();
                consumer.poll(Duration.ofSeconds(2))
                        .forEach(one -> records.add(
                                one.offset() + " " + one.timestamp() + " " + one.key() + "=" + one.value()));
            }
        }
        return records;
    }
}
