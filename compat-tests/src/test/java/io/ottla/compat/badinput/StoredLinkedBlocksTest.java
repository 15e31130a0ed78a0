package io.ottla.compat.badinput;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.Installation;
import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.compat.tool.ToolProcess;
import io.ottla.compat.tool.ToolResult;
import io.ottla.testkit.Await;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.CompressionType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A log has an LZ4 batch with linked blocks, as release 1.3.0 has stored them: at the offsets 3 to 1002, between two
 * intact batches. The broker recovers that log after a kill.
 */
class StoredLinkedBlocksTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final TopicPartition PRICES = new TopicPartition("prices", 0);
    private static final int LEADER_EPOCH = 12;
    private static final int BASE_TIMESTAMP = 27;
    private static final int MAX_TIMESTAMP = 35;
    private static final long TIME_OF_LINKED_BATCH_MS = 1_750_000_000_000L;

    @TempDir
    private static Path folder;

    private static Target ottla;

    @BeforeAll
    static void startOnTheLogs() throws IOException {
        ottla = TargetKind.OTTLA.create(
                TargetSettings.in(folder).withDataFolder(folder.resolve("data")).with("log.cleaner.backoff.ms", "100"));
        ottla.start();
        Clients.createTopic(ottla, ORDERS.topic(), 1, Map.of("retention.ms", "-1"));
        Clients.createTopic(
                ottla, PRICES.topic(), 1, Map.of("cleanup.policy", "compact", "min.cleanable.dirty.ratio", "0"));
        for (TopicPartition partition : List.of(ORDERS, PRICES)) {
            try (RawConnection connection = new RawConnection(ottla)) {
                connection.sendFrame(Requests.produce(partition.topic(), -1, Batches.good(CompressionType.LZ4, 3)));
                assertThat(Requests.produced(connection.receiveFrame().orElseThrow())
                                .errorCode())
                        .isZero();
            }
        }
        ottla.kill();
        ByteBuffer linked = Batches.changed(Lz4Form.LINKED_BLOCKS.batch(), batch -> {
            batch.putLong(BASE_TIMESTAMP, TIME_OF_LINKED_BATCH_MS);
            batch.putLong(MAX_TIMESTAMP, TIME_OF_LINKED_BATCH_MS);
        });
        for (TopicPartition partition : List.of(ORDERS, PRICES)) {
            append(partition, 3, linked);
            append(partition, 1003, Batches.good(CompressionType.LZ4, 1));
        }
        ottla.start();
    }

    private static void append(TopicPartition partition, long baseOffset, ByteBuffer batch) throws IOException {
        batch.putLong(Batches.BASE_OFFSET, baseOffset).putInt(LEADER_EPOCH, 0);
        try (var segment = Files.newByteChannel(segmentOf(partition), StandardOpenOption.APPEND)) {
            segment.write(batch.duplicate());
        }
    }

    private static Path segmentOf(TopicPartition partition) {
        return folder.resolve("data/" + partition + "/00000000000000000000.log");
    }

    @AfterAll
    static void stop() {
        ottla.close();
    }

    @Test
    void aLookUpByTimeFindsTheBatch() {
        try (Admin admin = Clients.admin(ottla)) {
            var found = admin.listOffsets(Map.of(ORDERS, OffsetSpec.forTimestamp(TIME_OF_LINKED_BATCH_MS)));
            assertThat(Clients.get(found.partitionResult(ORDERS)).offset()).isEqualTo(3);
        }
    }

    /** Offset 1003 replaces the batch's first record, so compaction writes the batch anew. */
    @Test
    void compactionKeepsTheOtherRecordsOfTheBatch() {
        try (Producer<String, String> producer = Clients.producer(ottla, Map.of())) {
            // The record's timestamp rolls the segment.
            var unused = producer.send(new ProducerRecord<>(PRICES.topic(), "new key", "new value"));
        }
        Await.until(Duration.ofMinutes(2), () -> "the compaction", () -> firstOffsetInPrices() == 4);

        try (Consumer<String, String> consumer = Clients.consumer(ottla, Map.of())) {
            consumer.assign(List.of(PRICES));
            consumer.seekToBeginning(List.of(PRICES));
            assertThat(Clients.poll(consumer, 999).subList(0, 999))
                    .map(ConsumerRecord::value)
                    .isEqualTo(IntStream.range(1, 1000)
                            .mapToObj(PackedRecords::value)
                            .toList());
        }
    }

    private static long firstOffsetInPrices() {
        try (Admin admin = Clients.admin(ottla)) {
            var found = admin.listOffsets(Map.of(PRICES, OffsetSpec.forTimestamp(0)));
            return Clients.get(found.partitionResult(PRICES)).offset();
        }
    }

    @Test
    void theManualsStepsFindAndPassTheBatch() throws IOException {
        List<String> steps = commandsOfTheManual();

        ToolResult read = shell(steps.get(0));
        assertThat(read.toString()).contains("orders-0", "seek past the record");
        assertThat(read.lines()).as(read::toString).containsExactly("2");
        assertThat(succeed(steps.get(1))).contains("baseOffset: 3 lastOffset: 1002 count: 1000 ");
        succeed(steps.get(2));
        succeed(steps.get(3));
        ToolResult rest = shell(steps.get(0).replace(" |", " --offset 1003 |"));
        assertThat(rest.toString()).doesNotContain("seek past the record");
        assertThat(rest.lines()).as(rest::toString).containsExactly("2003");

        List<String> expected = Stream.concat(
                        Stream.of("value 0"), IntStream.range(0, 1000).mapToObj(PackedRecords::value))
                .toList();
        try (Consumer<String, String> consumer = Clients.consumer(ottla, Map.of("group.id", "billing"))) {
            consumer.assign(List.of(ORDERS));
            assertThat(Clients.poll(consumer, expected.size()))
                    .map(ConsumerRecord::value)
                    .isEqualTo(expected);
        }
    }

    private static List<String> commandsOfTheManual() throws IOException {
        return Files.readAllLines(Installation.root().resolve("docs/upgrade.md")).stream()
                .dropWhile(line -> !line.equals("### Pass an LZ4 batch that stops consumers"))
                .skip(1)
                .takeWhile(line -> !line.startsWith("#"))
                .map(String::strip)
                .filter(line -> line.startsWith("bin/ottla ") || line.startsWith("kcat "))
                .toList();
    }

    private static String succeed(String command) {
        ToolResult result = shell(command);
        assertThat(result.exitCode()).as(result::toString).isZero();
        return result.text();
    }

    /** Runs a command of the manual with this test's launcher, broker and log directory. */
    private static ToolResult shell(String command) {
        String script = command.replace("localhost:9092", ottla.bootstrap())
                .replaceAll("bin/ottla (read|write|groups)", "$0 --bootstrap-server " + ottla.bootstrap())
                .replace("bin/ottla", "sh " + Installation.ottlaHome().resolve("bin/ottla"))
                .replace(" data/", " " + folder.resolve("data") + "/");
        String java = "OTTLA_JAVA_HOME=" + System.getProperty("java.home");
        return ToolProcess.run(List.of("env", java, "sh", "-c", script), null, Duration.ofMinutes(3));
    }
}
