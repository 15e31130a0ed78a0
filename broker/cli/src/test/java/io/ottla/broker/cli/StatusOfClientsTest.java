package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.api.sign.SignsField;
import io.ottla.broker.cli.connect.Connector;
import io.ottla.broker.config.ClientSecurity;
import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.Settings;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.peer.client.Nodes;
import io.ottla.broker.status.use.UseField;
import io.ottla.broker.text.json.Json;
import io.ottla.testkit.Await;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code ottla status} asks one broker with logins about its clients, as users with more or fewer rights. */
@Tag("full")
@Timeout(180)
class StatusOfClientsTest {
    private static final String MODULE = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final String ANY_DISK = "--ignore=disk-fills";

    @TempDir
    private static Path folder;

    private static Ottla broker;

    @BeforeAll
    static void start() throws Exception {
        broker = Ottla.start(Settings.builder()
                .temporaryData()
                .set("listeners", "SASL_PLAINTEXT://localhost:0")
                .set("inter.broker.listener.name", "SASL_PLAINTEXT")
                .set("sasl.enabled.mechanisms", "PLAIN")
                .set("sasl.mechanism.inter.broker.protocol", "PLAIN")
                .set(
                        "listener.name.sasl_plaintext.plain.sasl.jaas.config",
                        MODULE
                                + "username=admin password=secret user_admin=secret user_guest=secret user_monitor=secret;")
                .set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .set("ottla.metrics.listener", "localhost:0")
                .set("super.users", "User:admin;User:ANONYMOUS")
                .build());
        try (Admin admin = Admin.create(login("admin"))) {
            admin.createTopics(List.of(new NewTopic("t", 2, (short) 1))).all().get();
            admin.createAcls(List.of(new AclBinding(
                            new ResourcePattern(ResourceType.CLUSTER, "kafka-cluster", PatternType.LITERAL),
                            new AccessControlEntry(
                                    "User:monitor", "*", AclOperation.DESCRIBE, AclPermissionType.ALLOW))))
                    .all()
                    .get();
        }
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    private static Map<String, Object> login(String user) {
        return Map.of(
                "bootstrap.servers",
                broker.bootstrapServers(),
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                MODULE + "username=" + user + " password=secret;");
    }

    private static String as(String user) throws IOException {
        var lines = login(user).entrySet().stream().map(Object::toString).toList();
        return "--command-config=" + Files.write(folder.resolve(user), lines);
    }

    @Test
    void onlyOldRecordsMakeAGroupLate() throws Exception {
        Map<String, Object> settings = new HashMap<>(login("admin"));
        settings.put("transactional.id", "open");
        try (Admin admin = Admin.create(login("admin"));
                var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("t", 0, System.currentTimeMillis() - 120_000, "", "old"))
                    .get();
            // This one stays young on any machine.
            producer.send(new ProducerRecord<>("t", 1, System.currentTimeMillis() + 600_000, "", "young"))
                    .get();
            for (var entry : Map.of("it's late", 0, "prompt", 1).entrySet()) {
                var offsets = Map.of(new TopicPartition("t", entry.getValue()), new OffsetAndMetadata(0));
                admin.alterConsumerGroupOffsets(entry.getKey(), offsets).all().get();
            }

            assertThat(StatusRun.until(0, "NOTE group-left-over", broker.bootstrapServers(), as("admin"), ANY_DISK))
                    .contains("Group it's late is 1 record behind, and has no members" + System.lineSeparator())
                    .contains("Transactions  1 open")
                    .contains("ottla groups --delete '--group=it'\\''s late' --force --bootstrap-server "
                            + broker.bootstrapServers() + " --command-config ");
            producer.abortTransaction();
        }
    }

    @Test
    void deletedRecordsAreNoLagAndARecordFromTheFutureHidesNone() throws Exception {
        List<String> names = List.of("emptied", "hidden");
        try (Admin admin = Admin.create(login("admin"));
                var producer = new KafkaProducer<>(login("admin"), new StringSerializer(), new StringSerializer())) {
            admin.createTopics(List.of(new NewTopic("lags", 2, (short) 1)))
                    .all()
                    .get();
            long nowMs = System.currentTimeMillis();
            producer.send(new ProducerRecord<>("lags", 1, nowMs + 600_000, "", ""))
                    .get();
            for (int count = 0; count < 4_000; count++) {
                var unused = producer.send(new ProducerRecord<>("lags", count % 2, nowMs - 600_000, "", ""));
            }
            producer.flush();
            for (String name : names) {
                var offsets = Map.of(new TopicPartition("lags", names.indexOf(name)), new OffsetAndMetadata(1));
                admin.alterConsumerGroupOffsets(name, offsets).all().get();
            }
            admin.deleteRecords(Map.of(new TopicPartition("lags", 0), RecordsToDelete.beforeOffset(2_000)))
                    .all()
                    .get();

            try {
                assertThat(StatusRun.of(broker.bootstrapServers(), as("admin")).output())
                        .contains(
                                "Group hidden is 2,000 records behind", "Group emptied has missed up to 1,999 records")
                        .doesNotContain("Group emptied is", "groups lag in all");
            } finally {
                admin.deleteConsumerGroups(names).all().get();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"guest, They need Describe on the cluster", "monitor, Not seen: some topics"})
    void aUserWithoutARightSeesWhatWasLeftOutAndGetsNoYes(String user, String gap) throws Exception {
        String servers = broker.bootstrapServers();

        assertThat(StatusRun.until(0, gap, servers, as(user), ANY_DISK))
                .startsWith("All is well in what you may see: 1 broker, 0 topics")
                .contains("Durability    unknown");
        StatusRun.until(3, gap, servers, as(user), "--may-stop=1", "--ignore=no-spare-controller");
    }

    @ParameterizedTest
    @CsvSource({"admin, false", "monitor, true"})
    void aUserIsToldOfTransactionsThatBrokersLeaveOut(String user, boolean isTold) throws Exception {
        String output = StatusRun.until(0, "All is well", broker.bootstrapServers(), as(user), ANY_DISK);

        assertThat(output.contains("They need Describe on the transactional id"))
                .as(output)
                .isEqualTo(isTold);
    }

    @ParameterizedTest
    @CsvSource({"admin, true", "monitor, false"})
    void theUseOfATopicNeedsTheRightToDescribeIt(String user, boolean isTold) throws Exception {
        as(user);
        Endpoint at = broker.endpoints().getFirst();
        var use = new Connector(ClientSecurity.read(folder.resolve(user)))
                .askAny(List.of(new PeerAddress(at.host(), at.port())), one -> UseField.ask(one, ClientClock.REAL));

        assertThat(use.orElseThrow().topics().isEmpty()).isNotEqualTo(isTold);
    }

    @Test
    void aSingleNodeWithLoginsSurveysItselfForTheMetrics() {
        URI page = URI.create("http://" + broker.metricsEndpoint().orElseThrow() + "/metrics");

        Await.until(() -> {
            try (InputStream text = page.toURL().openStream()) {
                return new String(text.readAllBytes(), StandardCharsets.UTF_8).contains("ottla_findings_complete 1");
            }
        });
    }

    @ParameterizedTest
    @CsvSource({"admin, true", "guest, false"})
    void signsNeedTheRightToDescribeTheCluster(String user, boolean isTold) throws Exception {
        as(user);
        Endpoint at = broker.endpoints().getFirst();
        var fields = new Connector(ClientSecurity.read(folder.resolve(user)))
                .askAny(List.of(new PeerAddress(at.host(), at.port())), one -> Nodes.ownFields(one, SignsField.WANTED));

        assertThat(SignsField.in(fields).isPresent()).isEqualTo(isTold);
    }

    @ParameterizedTest
    @CsvSource({
        "nobody, --json, 3, refuses the login",
        "nobody, --json, 3, \"level\":\"unknown\"",
        "admin, --may-stop=7, 2, no broker or voter with the id 7",
        "admin, --wait, 2, --wait needs --may-stop",
        "admin, --ignore=all, 2, is not the kind of a finding"
    })
    void aRefusalNamesItsCause(String user, String option, int exitCode, String message) throws Exception {
        StatusRun.until(exitCode, message, broker.bootstrapServers(), as(user), option);
    }

    @Test
    void aWatchPrintsALineOfJsonAndEndsWithItsReader() throws Exception {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8) {
            @Override
            public boolean checkError() {
                return bytes.size() > 0;
            }
        };

        new StatusProgram(out, System.err)
                .run("status", "--bootstrap-server=" + broker.bootstrapServers(), as("admin"), "--watch", "--json");

        assertThat(Json.object(bytes.toString(StandardCharsets.UTF_8))).containsKeys("level", "findings", "brokers");
    }
}
