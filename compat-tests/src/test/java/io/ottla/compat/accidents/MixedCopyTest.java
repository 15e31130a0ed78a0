package io.ottla.compat.accidents;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.process.TargetKind;
import io.ottla.testkit.Guarantee;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Node 1 starts on a volume that has files from before and after a compaction. Each replica then has the right keys. */
@Tag("long")
@Guarantee("deleted-keys")
class MixedCopyTest {
    private static final TopicPartition KEYS = new TopicPartition("keys", 0);
    private static final int KEY_COUNT = 600;
    private static final String PADDING = "x".repeat(10_000);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    /** The round in which each key got its value. */
    private final Map<String, String> written = new TreeMap<>();

    private ThreeNodes nodes;
    private KafkaProducer<String, String> producer;
    private Path volume;
    private Path copy;
    private int fillerRounds;

    @BeforeEach
    void writeKeys() throws Exception {
        nodes = new ThreeNodes(TargetKind.OTTLA, folder, Duration.ofMinutes(3));
        for (int id = 1; id <= 3; id++) {
            nodes.configure(id, nodes.node(id).settings().with("log.cleaner.backoff.ms", "200"));
        }
        nodes.found();
        volume = nodes.node(1).dataFolder();
        copy = folder.resolve("copy");
        NewTopic topic = new NewTopic(KEYS.topic(), Map.of(0, List.of(1, 2, 3)))
                .configs(Map.of(
                        "segment.bytes", "1048576",
                        "delete.retention.ms", "1000",
                        "min.cleanable.dirty.ratio", "0.01"));
        nodes.admin().createTopics(List.of(topic)).all().get();
        producer = new KafkaProducer<>(clientSettings(), new StringSerializer(), new StringSerializer());
        for (int key = 0; key < KEY_COUNT; key++) {
            write("key " + key, "first");
        }
        producer.flush();
    }

    @AfterEach
    void close() {
        if (producer != null) {
            producer.close(Duration.ZERO);
        }
        nodes.close();
    }

    /** As with two passes of rsync without {@code --delete}. */
    @Test
    void aCopyInTwoPasses() throws Exception {
        copyOver(volume, copy);
        deleteAndCompact();
        nodes.stop(1);
        copyOver(volume, copy);
        nodes.lose(volume);
        Files.move(copy, volume);

        assertKeysOnEachReplica();
    }

    @Test
    void aRestoreOverTheExistingDirectory() throws Exception {
        nodes.stop(1);
        copyOver(volume, copy);
        nodes.start(1);
        nodes.awaitInSync();
        deleteAndCompact();
        nodes.stop(1);
        copyOver(copy, volume);

        assertKeysOnEachReplica();
    }

    private Map<String, Object> clientSettings() {
        return Map.of("bootstrap.servers", nodes.cluster().bootstrap());
    }

    private void write(String key, String round) {
        written.compute(key, (same, before) -> round);
        var unused = producer.send(new ProducerRecord<>(KEYS.topic(), key, round == null ? null : round + PADDING));
    }

    /** Deletes three of four keys, and waits until no replica has their tombstones. */
    private void deleteAndCompact() throws Exception {
        for (int key = 0; key < KEY_COUNT; key++) {
            if (key % 4 != 0) {
                write("key " + key, null);
            }
        }
        AlterConfigOp compact =
                new AlterConfigOp(new ConfigEntry("cleanup.policy", "compact"), AlterConfigOp.OpType.SET);
        nodes.admin()
                .incrementalAlterConfigs(
                        Map.of(new ConfigResource(ConfigResource.Type.TOPIC, KEYS.topic()), List.of(compact)))
                .all()
                .get();
        nodes.patience().await("the removal of the tombstones", () -> {
            awaitCompaction();
            return isGone("key 599");
        });
    }

    /** Overwrites the fillers with more than a segment, and waits until each replica has removed their last values. */
    private void awaitCompaction() throws InterruptedException {
        String replaced = "round " + fillerRounds++ + ".";
        for (int i = 0; i < 120; i++) {
            write("filler " + i % 5, "round " + fillerRounds + ".");
        }
        producer.flush();
        nodes.patience().await("the removal of " + replaced, () -> isGone(replaced));
    }

    private boolean isGone(String text) {
        return Stream.of(1, 2, 3).noneMatch(id -> mentions(id, text));
    }

    private boolean mentions(int id, String key) {
        try {
            return StandardCharsets.ISO_8859_1
                    .decode(nodes.log(id, KEYS).batches())
                    .toString()
                    .contains(key);
        } catch (IOException replacedMeanwhile) {
            return true;
        }
    }

    private static void copyOver(Path from, Path to) throws IOException {
        Files.createDirectories(to);
        try (Stream<Path> entries = Files.list(from)) {
            for (Path entry : entries.toList()) {
                Path target = to.resolve(entry.getFileName());
                if (Files.isDirectory(entry)) {
                    copyOver(entry, target);
                } else {
                    Files.copy(entry, target, StandardCopyOption.REPLACE_EXISTING);
                }
            }
        } catch (NoSuchFileException renamedMeanwhile) {
            copyOver(from, to);
        }
    }

    private void assertKeysOnEachReplica() throws Exception {
        nodes.start(1);
        nodes.awaitInSync();
        for (List<Integer> replicas : List.of(List.of(1, 2, 3), List.of(2, 3, 1), List.of(3, 1, 2))) {
            letLead(replicas);
            assertThat(read()).as("the keys of node " + replicas.getFirst()).isEqualTo(written);
            assertThat(mentions(replicas.getFirst(), "key 599"))
                    .as("a deleted key in the segments of node " + replicas.getFirst())
                    .isFalse();
        }
    }

    private void letLead(List<Integer> replicas) throws InterruptedException {
        nodes.patience().await("node " + replicas.getFirst() + " to lead", () -> {
            nodes.admin()
                    .alterPartitionReassignments(Map.of(KEYS, Optional.of(new NewPartitionReassignment(replicas))))
                    .all()
                    .get();
            nodes.admin()
                    .electLeaders(ElectionType.PREFERRED, null)
                    .partitions()
                    .get();
            var topics = nodes.admin()
                    .describeTopics(List.of(KEYS.topic()))
                    .allTopicNames()
                    .get();
            return topics.get(KEYS.topic()).partitions().getFirst().leader().id() == replicas.getFirst();
        });
    }

    private Map<String, String> read() throws InterruptedException {
        Map<String, String> values = new TreeMap<>();
        try (var consumer = new KafkaConsumer<>(clientSettings(), new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(KEYS));
            consumer.seekToBeginning(List.of(KEYS));
            long endOffset = consumer.endOffsets(List.of(KEYS)).get(KEYS);
            nodes.patience().await("the end of the log", () -> {
                consumer.poll(Duration.ofMillis(200))
                        .forEach(record -> values.compute(
                                record.key(),
                                (key, before) -> record.value() == null
                                        ? null
                                        : record.value().replace(PADDING, "")));
                return consumer.position(KEYS) >= endOffset;
            });
        }
        return values;
    }
}
