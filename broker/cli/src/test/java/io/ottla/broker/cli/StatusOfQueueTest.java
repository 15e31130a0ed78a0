package io.ottla.broker.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.cli.report.LocalParts;
import io.ottla.broker.config.Settings;
import io.ottla.broker.console.ConsoleUser;
import io.ottla.testkit.Await;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A stuck worker's key holds up its partition. The status, the console and a report tell each user their part. */
@Tag("long")
@Timeout(180)
class StatusOfQueueTest {
    private static final String MODULE = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    /** The censor of a report alone would let its middle pass. */
    private static final String KEY = "a\"debtor org.example.SomeException: b";

    private static final String NAMED = "The key \"" + KEY + "\" holds up group workers in jobs-0";
    private static final String UNNAMED = "A key holds up group workers in jobs-0";

    @TempDir
    private static Path folder;

    private static Ottla broker;
    private static KafkaShareConsumer<String, String> worker;

    @BeforeAll
    static void start() throws Exception {
        broker = Ottla.start(Settings.builder()
                .temporaryData()
                .set("listeners", "SASL_PLAINTEXT://localhost:0")
                .set("inter.broker.listener.name", "SASL_PLAINTEXT")
                .set("sasl.enabled.mechanisms", "PLAIN")
                .set(
                        "listener.name.sasl_plaintext.plain.sasl.jaas.config",
                        MODULE + "user_admin=secret user_monitor=secret user_guest=secret;")
                .set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .set("super.users", "User:admin")
                .set("offsets.topic.num.partitions", "1")
                .set("share.coordinator.state.topic.num.partitions", "1")
                .set("group.share.max.record.lock.duration.ms", "600000")
                .set("ottla.console.listener", ":0")
                .build());
        fill();
        worker = new KafkaShareConsumer<>(login("admin"), new StringDeserializer(), new StringDeserializer());
        worker.subscribe(List.of("jobs"));
        Await.until(
                Duration.ofSeconds(60),
                () -> "a record",
                () -> !worker.poll(Duration.ofMillis(100)).isEmpty());
        StatusRun.until(1, "key-holds-up", broker.bootstrapServers(), as("admin"));
    }

    /** The monitor may describe everything. The guest lacks that right for the group. */
    private static void fill() throws Exception {
        try (Admin admin = Admin.create(login("admin"));
                var producer = new KafkaProducer<>(login("admin"), new StringSerializer(), new StringSerializer())) {
            var changes = Stream.of(
                            new ConfigEntry("share.auto.offset.reset", "earliest"),
                            new ConfigEntry("share.record.lock.duration.ms", "600000"),
                            new ConfigEntry("ottla.share.order", "key"))
                    .map(entry -> new AlterConfigOp(entry, AlterConfigOp.OpType.SET))
                    .toList();
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, "workers"), changes))
                    .all()
                    .get();
            admin.createAcls(List.of(
                            sight("*", ResourceType.CLUSTER, "kafka-cluster"),
                            sight("*", ResourceType.TOPIC, "jobs"),
                            sight("monitor", ResourceType.GROUP, "workers")))
                    .all()
                    .get();
            admin.createTopics(List.of(new NewTopic("jobs", 1, (short) 1)))
                    .all()
                    .get();
            for (int count = 0; count < 260_000; count++) {
                var unused = producer.send(new ProducerRecord<>("jobs", KEY, "job"));
            }
        }
    }

    private static AclBinding sight(String user, ResourceType type, String name) {
        return new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry("User:" + user, "*", AclOperation.DESCRIBE, AclPermissionType.ALLOW));
    }

    private static Map<String, Object> login(String user) {
        return Map.of(
                "bootstrap.servers", broker.bootstrapServers(),
                "group.id", "workers",
                "security.protocol", "SASL_PLAINTEXT",
                "sasl.mechanism", "PLAIN",
                "sasl.jaas.config", MODULE + "username=" + user + " password=secret;");
    }

    private static String as(String user) throws IOException {
        var lines = login(user).entrySet().stream().map(Object::toString).toList();
        return "--command-config=" + Files.write(folder.resolve(user), lines);
    }

    @AfterAll
    static void stop() {
        worker.close();
        broker.close();
    }

    @Test
    void aReaderOfTheTopicSeesTheKey() throws Exception {
        ConsoleUser admin = ConsoleUser.of(broker, "admin", "secret");

        StatusRun.until(1, NAMED, broker.bootstrapServers(), as("admin"));
        assertThat(admin.await("/api/now", "debtor")).contains("\"cause\":\"groups/workers\"");
        assertThat(admin.await("/api/groups/workers", "'holdUps':[{'topic':'jobs','partition':0,'offset':0,"))
                .contains("debtor");
    }

    @Test
    void aUserWhoMayOnlyDescribeSeesTheHoldUpWithoutItsKey() throws Exception {
        ConsoleUser monitor = ConsoleUser.of(broker, "monitor", "secret");

        assertThat(List.of(
                        StatusRun.until(1, UNNAMED, broker.bootstrapServers(), as("monitor"), "--json"),
                        monitor.await("/api/now", UNNAMED),
                        monitor.await("/api/groups/workers", "'key':null")))
                .noneMatch(text -> text.contains("debtor"));
    }

    @Test
    void aUserWithoutARightToTheGroupSeesNoHoldUp() throws Exception {
        assertThat(List.of(
                        StatusRun.of(broker.bootstrapServers(), as("guest")).output(),
                        ConsoleUser.of(broker, "guest", "secret").await("/api/now", "Not seen")))
                .allMatch(text -> text.contains("Not seen") && !text.contains("holds up"));
    }

    @Test
    void aReportHasTheHoldUpWithoutItsKey() throws Exception {
        Path archive = folder.resolve("report.zip");
        PrintStream out = new PrintStream(OutputStream.nullOutputStream(), true, UTF_8);

        new ReportProgram(new LocalParts(folder, Map.of()), out, out)
                .run("report", "--output=" + archive, "--bootstrap-server=" + broker.bootstrapServers(), as("admin"));

        try (ZipFile zip = new ZipFile(archive.toFile())) {
            for (String part : List.of("status.txt", "status.json")) {
                assertThat(new String(zip.getInputStream(zip.getEntry(part)).readAllBytes(), UTF_8))
                        .contains(UNNAMED)
                        .doesNotContain("debtor");
            }
        }
    }
}
