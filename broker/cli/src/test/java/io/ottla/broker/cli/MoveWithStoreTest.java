package io.ottla.broker.cli;

import static io.ottla.broker.cli.BrokerOnBucket.ORDERS;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.config.PropertiesFile;
import io.ottla.testkit.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node takes over a store in which an earlier broker has left its first records. */
@Tag("full")
@Timeout(90)
class MoveWithStoreTest {
    private static final String PREFIX = "rsm.config.key.prefix";

    @TempDir
    private Path folder;

    private BrokerOnBucket brokerWithRemoteRecords(String prefix) throws Exception {
        var node = new BrokerOnBucket(
                folder,
                settings -> settings.data(folder.resolve("data"))
                        .set(PREFIX, prefix)
                        .set("log.retention.check.interval.ms", "50"));
        Map<String, String> tiered = Map.of(
                "remote.storage.enable", "true",
                "segment.bytes", "1048576",
                "retention.ms", "-1",
                "local.retention.bytes", "1");
        node.admin
                .createTopics(List.of(
                        new NewTopic(ORDERS.topic(), 1, (short) 1).configs(tiered),
                        new NewTopic("__remote_log_metadata", 1, (short) 1)))
                .all()
                .get();
        try (var producer = node.producer(Map.of())) {
            for (int i = 0; i < 3; i++) {
                BrokerOnBucket.send(producer);
            }
        }
        Await.until(() -> node.admin
                        .listOffsets(Map.of(ORDERS, OffsetSpec.earliestLocal()))
                        .partitionResult(ORDERS)
                        .get()
                        .offset()
                >= 2);
        return node;
    }

    private Path file(String... lines) throws IOException {
        Stream<String> usual = Stream.of(
                "node.id=1",
                "log.dirs=" + folder.resolve("data"),
                "rsm.config.storage.root=" + folder.resolve("bucket"));
        return Files.write(
                folder.resolve("node.properties"),
                Stream.concat(usual, Stream.of(lines)).toList());
    }

    private String check(int exitCode, BrokerOnBucket node, String... lines) throws IOException {
        return MoveCheckRun.expecting(exitCode, node.broker.bootstrapServers(), "--config=" + file(lines));
    }

    /** Kafka and release 1.4.0 keep the quotes in an empty store, and earlier releases have dropped them. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "shop/live/" | \\"shop/live/\\"
            shop/live/   | shop/live/
            """)
    void aPrefixInQuotesIsRefusedAndTheAdvisedLineFindsTheRecords(String stored, String advised) throws Exception {
        String line = PREFIX + "=" + advised;
        try (var before = brokerWithRemoteRecords(stored)) {
            assertThat(check(2, before, PREFIX + ": \"shop/live/\""))
                    .contains("line 4: Kafka reads another value for " + PREFIX, "write " + line);
            assertThat(check(0, before, line)).contains("No obstacle");
        }
        String prefix = PropertiesFile.read(file(line)).values().get(PREFIX);

        try (var after = new BrokerOnBucket(
                        folder,
                        settings -> settings.data(folder.resolve("data")).set(PREFIX, prefix));
                var consumer = after.consumer("readers")) {
            consumer.assign(List.of(ORDERS));
            consumer.seek(ORDERS, 0);
            ConsumerRecords<byte[], byte[]> records = consumer.poll(Duration.ofSeconds(45));

            assertThat(records)
                    .first()
                    .satisfies(first -> assertThat(first.offset()).isZero());
        }
    }

    @Test
    void aFileThatLeadsAwayFromTheRecordsIsAnObstacle() throws Exception {
        try (var node = brokerWithRemoteRecords("a/")) {
            String right = PREFIX + "=a/";

            assertThat(check(1, node, PREFIX + "=b/")).contains("partition orders-0", "lacks");
            assertThat(check(1, node, "export " + right)).contains("Kafka ignores", PREFIX);
            assertThat(check(1, node, right, "remote.log.storage.system.enable=false"))
                    .contains("tiered storage is off");
            assertThat(check(1, node, right, "log.dirs=" + folder.resolve("other")))
                    .contains("runs on " + folder.resolve("data"));
            assertThat(check(1, node, right, "zookeeper.metadata.migration.enable=true"))
                    .contains("migration");
            assertThat(check(0, node, right, "broker.rack='a'")).contains("Kafka reads another value", "broker.rack");

            Path foreign = Files.createDirectory(folder.resolve("foreign"));
            Files.writeString(foreign.resolve("meta.properties"), "version=1\ncluster.id=another\nnode.id=1");
            assertThat(check(1, node, right, "metadata.log.dir=" + foreign)).contains("cluster.id=another");

            try (Stream<Path> files = Files.walk(folder.resolve("bucket"))) {
                Files.delete(files.filter(file -> file.toString().endsWith(".log"))
                        .sorted()
                        .toList()
                        .get(1));
            }
            assertThat(check(1, node, right)).contains("partition orders-0", "lacks");
        }
    }
}
