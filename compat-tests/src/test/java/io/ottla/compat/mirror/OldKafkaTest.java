package io.ottla.compat.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.compat.process.ZooKeeperKafka;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Mirrors what only an old Kafka has: messages of the formats v0 and v1, and a compacted log that ends in a gap. */
@Tag("long")
class OldKafkaTest {
    @TempDir
    Path folder;

    private ZooKeeperKafka source;
    private Target mirror;

    @BeforeEach
    void start() {
        source = new ZooKeeperKafka(TargetSettings.in(folder.resolve("source")));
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

    @Test
    void allRecordsKeepTheirOffsets() throws Exception {
        List<String> topics = List.of("v0", "v1", "table");
        writeOldFormat("v0", "0.9.0");
        writeOldFormat("v1", "0.10.2");
        writeTableThatEndsInAGap();

        MirrorCommand.succeed(mirror, "start", "old", "--topics", ".*");
        MirrorCommand.succeed(mirror, "promote", "old", "--quiet-seconds", "1");

        for (String topic : topics) {
            assertThat(read(mirror, topic)).as(topic).isNotEmpty().isEqualTo(read(source, topic));
            assertThat(send(mirror, topic, "none", "key", "own"))
                    .as("the next offset of %s", topic)
                    .isEqualTo(send(source, topic, "none", "key", "own"));
        }
        assertThat(read(mirror, "table").getLast()).startsWith("10 ");
    }

    private void writeOldFormat(String topic, String version) throws Exception {
        Clients.createTopic(source, topic, 1, Map.of("message.format.version", version));
        for (String compression : List.of("none", "gzip", "snappy", "lz4")) {
            send(source, topic, compression, "key", "one", "two", "three");
        }
    }

    /** Leaves the files as the cleaner does when it removes the last batches before an empty segment. */
    private void writeTableThatEndsInAGap() throws Exception {
        Clients.createTopic(source, "table", 1, Map.of("cleanup.policy", "compact"));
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
