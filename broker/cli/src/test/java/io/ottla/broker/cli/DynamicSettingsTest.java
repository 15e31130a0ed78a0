package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.cluster.OttlaCluster;
import io.ottla.broker.config.Settings;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.Sample;
import io.ottla.broker.net.LogLines;
import io.ottla.testkit.Await;
import io.ottla.testkit.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** A dynamic setting takes effect, or the operator learns that it does not. */
@Tag("full")
@Isolated("reads the log and counts the threads of this JVM")
class DynamicSettingsTest {
    private static final String WATCH = "io.ottla.broker.node.IgnoredKeysWatch";
    private static final ConfigResource ALL_BROKERS = new ConfigResource(ConfigResource.Type.BROKER, "");
    private static final ConfigResource NODE_1 = new ConfigResource(ConfigResource.Type.BROKER, "1");
    private static final Duration WITHIN = Duration.ofSeconds(60);

    @TempDir
    Path folder;

    @Test
    void theLogAndTheStatusNameAKeyWithoutEffectUntilItIsDeleted() throws Exception {
        try (LogLines log = new LogLines(WATCH);
                Ottla broker = Ottla.start()) {
            String servers = broker.bootstrapServers();
            change(servers, ALL_BROKERS, "log.retention.ms", "1000000");
            change(servers, ALL_BROKERS, "num.network.threads", "5");
            change(servers, ALL_BROKERS, "log.retention.ms", "2000000");

            assertThat(log.warnings()).singleElement().asString().contains("no effect", "num.network.threads");
            assertThat(StatusRun.until(0, "ignores 1 dynamic setting", servers)).contains("num.network.threads");

            change(servers, ALL_BROKERS, "num.network.threads", null);
            assertThat(StatusRun.of(servers).output()).doesNotContain("dynamic setting");
        }
    }

    @Test
    void eachStartNamesTheStoredKeysWithoutEffect() throws Exception {
        try (Ottla broker = Ottla.start(inFolder())) {
            change(broker.bootstrapServers(), ALL_BROKERS, "num.io.thraeds", "9");
            change(
                    broker.bootstrapServers(),
                    new ConfigResource(ConfigResource.Type.GROUP, "g"),
                    "streams.num.warmup.replicas",
                    "1");
            create(broker.bootstrapServers(), new NewTopic("a", 1, (short) 1).configs(Map.of("preallocate", "true")));
            create(broker.bootstrapServers(), new NewTopic("b", 1, (short) 1).configs(Map.of("preallocate", "true")));
            create(broker.bootstrapServers(), new NewTopic("c", 1, (short) 1).configs(Map.of("preallocate", "false")));
        }
        try (LogLines log = new LogLines(WATCH)) {
            Ottla.start(inFolder()).close();

            assertThat(log.warnings())
                    .satisfiesExactly(
                            line -> assertThat(line).contains("num.io.thraeds"),
                            line -> assertThat(line).endsWith("preallocate, of the topics a, b"),
                            line -> assertThat(line).endsWith("streams.num.warmup.replicas, of the group g"));
        }
    }

    @Test
    void followersTakeANewNumberOfFetchersAtOnceAndAfterARestart() throws Exception {
        try (OttlaCluster cluster = OttlaCluster.start(
                List.of(0, 0),
                (id, settings) -> settings.set("ottla.shards", "4").set("num.replica.fetchers", "2"))) {
            create(cluster.bootstrapServers(), new NewTopic("copied", Map.of(0, List.of(1, 2))));
            awaitFetchers(cluster, 2);

            change(cluster.bootstrapServers(), ALL_BROKERS, "num.replica.fetchers", "4");
            awaitFetchers(cluster, 4);

            cluster.stop(2);
            cluster.restart(2);
            awaitFetchers(cluster, 4);
        }
    }

    @Test
    void aDynamicNumberOfRecoveryThreadsHoldsForTheNextStart() throws Exception {
        try (Ottla broker = Ottla.start(inFolder())) {
            create(broker.bootstrapServers(), new NewTopic("many", 20, (short) 1));
            change(broker.bootstrapServers(), ALL_BROKERS, "num.recovery.threads.per.data.dir", "4");
        }
        Set<Thread> earlier = Thread.getAllStackTraces().keySet();
        try (Ottla broker = Ottla.start(inFolder())) {
            Await.until(
                    WITHIN,
                    () -> "four recovery threads of " + broker.bootstrapServers(),
                    () -> Thread.getAllStackTraces().keySet().stream()
                                    .filter(thread -> !earlier.contains(thread)
                                            && thread.getName().startsWith("ottla-recovery"))
                                    .count()
                            == 4);
        }
    }

    @Test
    void aControllerNamesItsOwnKeysWithoutEffect() throws Exception {
        String address = "localhost:" + FreePorts.pick();
        Settings settings = Settings.builder()
                .temporaryData()
                .set("process.roles", "controller")
                .set("listeners", "CONTROLLER://" + address)
                .build();
        try (LogLines log = new LogLines(WATCH);
                Ottla node = Ottla.start(settings);
                Admin admin = Admin.create(Map.of("bootstrap.controllers", address))) {
            assertThat(node.endpoints()).isEmpty();
            change(admin, ALL_BROKERS, "max.connections.per.ip", "100");
            change(admin, NODE_1, "unclean.leader.election.enable", "true");
            change(admin, NODE_1, "num.network.threads", "5");
            change(admin, NODE_1, "max.connections", "100");

            Await.until(WITHIN, () -> "two warnings", () -> log.warnings().size() >= 2);
            assertThat(log.warnings())
                    .satisfiesExactly(
                            line -> assertThat(line).contains("this controller", ": num.network.threads."),
                            line -> assertThat(line).contains("this controller", ": max.connections."));
        }
    }

    @Test
    void aKeyOfAListenerThatDoesNotFollowItIsNamed() throws Exception {
        try (LogLines log = new LogLines(WATCH);
                Ottla broker = Ottla.start()) {
            List<String> ignored = List.of(
                    "listener.name.controller.max.connections",
                    "listener.name.plaintxet.max.connections",
                    "listener.name.plaintext.ssl.protocol");
            change(broker.bootstrapServers(), NODE_1, "listener.name.plaintext.max.connections", "100");
            for (String key : ignored) {
                change(broker.bootstrapServers(), NODE_1, key, "100");
            }

            assertThat(log.warnings())
                    .zipSatisfy(ignored, (line, key) -> assertThat(line).contains(key));
        }
    }

    /** At the file's rates of one byte a second, neither the uploads nor the reads would end. */
    @Test
    void tieredStorageTakesNewRates() throws Exception {
        List<String> rates = List.of(
                "remote.log.manager.copy.max.bytes.per.second", "remote.log.manager.fetch.max.bytes.per.second");
        Settings.Builder settings = Settings.builder()
                .listen("localhost", 0)
                .temporaryData()
                .set("remote.log.storage.system.enable", "true")
                .set("rsm.config.storage.root", folder.toString())
                .set("remote.log.manager.task.interval.ms", "100")
                .set("log.retention.check.interval.ms", "100")
                .set("log.local.retention.bytes", "1")
                .set("log.segment.bytes", "1048576");
        rates.forEach(key -> settings.set(key, "1"));
        try (Ottla broker = Ottla.start(settings.build())) {
            for (String key : rates) {
                change(broker.bootstrapServers(), ALL_BROKERS, key, "1000000000");
            }
            create(
                    broker.bootstrapServers(),
                    new NewTopic("old", 1, (short) 1).configs(Map.of("remote.storage.enable", "true")));

            uploadAndRead(Map.of("bootstrap.servers", broker.bootstrapServers()), new TopicPartition("old", 0), 5);
        }
    }

    private static void uploadAndRead(Map<String, Object> client, TopicPartition partition, int segments)
            throws Exception {
        try (Admin admin = Admin.create(client);
                var producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer());
                var consumer = new KafkaConsumer<>(client, new StringDeserializer(), new StringDeserializer())) {
            for (int i = 0; i < segments; i++) {
                producer.send(new ProducerRecord<>(partition.topic(), "x".repeat(700_000)))
                        .get();
            }
            Await.until(
                    WITHIN,
                    () -> "the uploads",
                    () -> admin.listOffsets(Map.of(partition, OffsetSpec.earliestLocal()))
                                    .partitionResult(partition)
                                    .toCompletionStage()
                                    .toCompletableFuture()
                                    .join()
                                    .offset()
                            >= segments - 2);
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            Await.until(WITHIN, () -> "the records", () -> {
                consumer.poll(Duration.ofMillis(20));
                return consumer.position(partition) == segments;
            });
        }
    }

    private Settings inFolder() {
        return Settings.builder().listen("localhost", 0).data(folder).build();
    }

    private static void awaitFetchers(OttlaCluster cluster, int count) {
        Await.until(
                WITHIN,
                () -> count + " fetchers on broker 2",
                () -> cluster.broker(2).metrics().snapshot().stream()
                        .anyMatch(new Sample.Level(MetricName.of("replica_fetchers"), count)::equals));
    }

    private static void create(String servers, NewTopic topic) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", servers))) {
            admin.createTopics(List.of(topic)).all().get();
        }
    }

    /** @param value null to delete the key */
    private static void change(String servers, ConfigResource resource, String key, String value) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", servers))) {
            change(admin, resource, key, value);
        }
    }

    private static void change(Admin admin, ConfigResource resource, String key, String value) throws Exception {
        var operation = value == null ? AlterConfigOp.OpType.DELETE : AlterConfigOp.OpType.SET;
        admin.incrementalAlterConfigs(
                        Map.of(resource, List.of(new AlterConfigOp(new ConfigEntry(key, value), operation))))
                .all()
                .get();
    }
}
