package io.ottla.compat.accidents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ottla.compat.process.TargetKind;
import io.ottla.testkit.Guarantee;
import io.ottla.testkit.SmallDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Node 3 is stopped. The others go on, flush records that node 3 lacks, and then lose power on ext4. All partitions must
 * serve again without node 3, and with all flushed records.
 */
@Tag("long")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Guarantee("absent-replica")
class PowerCutWithoutANodeTest {
    private static final Duration LIMIT = Duration.ofSeconds(45);
    private static final String GROUP = "readers";

    /** Lies on the nodes 1 and 3 only. */
    private static final TopicPartition PAIR = new TopicPartition("pair", 0);

    private static final int PAIR_RECORDS = 50;

    /** In hexadecimal, the tag and the size of the field with a note about a replica's end, and the id 3. */
    private static final Pattern NOTE = Pattern.compile("9875" + "10" + "00000003");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    /** @param lastCut the nodes from 1 to this one lose power */
    @ParameterizedTest
    @ValueSource(ints = {2, 1})
    void allPartitionsServeAgain(int lastCut) throws Exception {
        try (ThreeNodes nodes = new ThreeNodes(TargetKind.OTTLA, folder, LIMIT)) {
            assumeTrue(nodes.mountDisks(), SmallDisk.MISSING);
            found(nodes);
            nodes.stop(3);
            nodes.numbers().write(100);
            writePair(nodes);
            nodes.patience().await("a commit", () -> commit(nodes, 2));
            int partitions = allPartitions(nodes).size();
            nodes.patience()
                    .await(
                            "the notes about node 3",
                            () -> notesOn(nodes, 1) >= partitions && notesOn(nodes, 2) >= partitions);
            for (int id : List.of(1, 2)) {
                run("sync", "-f", nodes.disk(id).folder().toString());
            }
            writeUnflushed(nodes);

            int[] cut = lastCut == 1 ? new int[] {1} : new int[] {1, 2};
            nodes.cutPower(cut);
            nodes.start(cut);

            Optional<Duration> time = nodes.patience().time(() -> areServed(nodes));
            assertThat(time).as("the time until all partitions serve").isPresent();
            assertThat(nodes.numbers().read().missing()).as("lost records").isZero();
            assertThat(endOfPair(nodes)).isGreaterThanOrEqualTo(2 * PAIR_RECORDS);
            nodes.patience().await("the committed offset", () -> committed(nodes) == 2);
            nodes.patience().await("a commit", () -> commit(nodes, 3));
            assertThat(nodes.numbers().timeToWrite()).isPresent();
            writePair(nodes);
        }
    }

    private static void found(ThreeNodes nodes) throws Exception {
        nodes.found();
        NewTopic pair =
                new NewTopic(PAIR.topic(), Map.of(0, List.of(1, 3))).configs(Map.of("min.insync.replicas", "1"));
        nodes.admin().createTopics(List.of(pair)).all().get();
        writePair(nodes);
        nodes.patience().await("a commit", () -> commit(nodes, 1));
    }

    private static void writePair(ThreeNodes nodes) throws Exception {
        write(nodes, List.of(PAIR));
    }

    /** Returns when node 1 has stored a high watermark beyond its flushed records, as a busy broker has at any time. */
    private static void writeUnflushed(ThreeNodes nodes) throws Exception {
        write(nodes, Numbers.PARTITIONS);
        writePair(nodes);
        String line = PAIR.topic() + " 0 " + endOfPair(nodes);
        Path checkpoint = nodes.node(1).dataFolder().resolve("replication-offset-checkpoint");
        nodes.patience().await("the checkpoint", () -> linesOf(checkpoint).contains(line));
    }

    private static List<String> linesOf(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException notWrittenYet) {
            return List.of();
        }
    }

    private static void write(ThreeNodes nodes, List<TopicPartition> partitions) throws Exception {
        try (Producer<Long, byte[]> producer = nodes.numbers().producer(Map.of("linger.ms", 0))) {
            for (int i = 0; i < PAIR_RECORDS; i++) {
                TopicPartition to = partitions.get(i % partitions.size());
                producer.send(new ProducerRecord<>(to.topic(), to.partition(), -1L, new byte[1_000]))
                        .get();
            }
        }
    }

    /** Counts the notes in a node's metadata log, since no response shows them. */
    private static long notesOn(ThreeNodes nodes, int id) {
        Path log = nodes.node(id).dataFolder().resolve("__cluster_metadata-0/00000000000000000000.log");
        try {
            return NOTE.matcher(HexFormat.of().formatHex(Files.readAllBytes(log)))
                    .results()
                    .count();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** True if the leader of each partition answers, also of those of the internal topics. */
    private static boolean areServed(ThreeNodes nodes) throws ExecutionException, InterruptedException {
        Map<TopicPartition, OffsetSpec> all = allPartitions(nodes);
        return nodes.admin().listOffsets(all).all().get().size() == all.size();
    }

    private static Map<TopicPartition, OffsetSpec> allPartitions(ThreeNodes nodes)
            throws ExecutionException, InterruptedException {
        Map<TopicPartition, OffsetSpec> all = new HashMap<>();
        nodes.admin()
                .describeTopics(List.of(Numbers.TOPIC, PAIR.topic(), "__consumer_offsets"))
                .allTopicNames()
                .get()
                .forEach((name, topic) -> topic.partitions()
                        .forEach(info -> all.put(new TopicPartition(name, info.partition()), OffsetSpec.latest())));
        return all;
    }

    private static boolean commit(ThreeNodes nodes, long offset) throws ExecutionException, InterruptedException {
        nodes.admin()
                .alterConsumerGroupOffsets(GROUP, Map.of(PAIR, new OffsetAndMetadata(offset)))
                .all()
                .get();
        return true;
    }

    private static long committed(ThreeNodes nodes) throws ExecutionException, InterruptedException {
        return nodes.admin()
                .listConsumerGroupOffsets(GROUP)
                .partitionsToOffsetAndMetadata()
                .get()
                .get(PAIR)
                .offset();
    }

    private static long endOfPair(ThreeNodes nodes) throws ExecutionException, InterruptedException {
        return nodes.admin()
                .listOffsets(Map.of(PAIR, OffsetSpec.latest()))
                .partitionResult(PAIR)
                .get()
                .offset();
    }

    private static void run(String... command) throws IOException, InterruptedException {
        assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
    }
}
