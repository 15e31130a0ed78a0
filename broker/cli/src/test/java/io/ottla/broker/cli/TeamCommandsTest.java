package io.ottla.broker.cli;

import static io.ottla.broker.provision.Resources.AUTHORIZER;
import static io.ottla.broker.provision.Resources.team;
import static io.ottla.broker.provision.Resources.topic;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.testkit.Await;
import io.ottla.testkit.FreePorts;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.MetadataRequest;
import io.ottla.wire.message.MetadataResponse;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An administrator declares teams, and their members meet the limits and see their use. */
@Tag("full")
@Timeout(120)
class TeamCommandsTest {
    private static final String MODULE = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final List<Integer> PORTS = FreePorts.pick(2);
    private static final DeclaringUser DECLARER = new DeclaringUser(PORTS.getFirst());
    private static final ShortFormUser ADMIN = new ShortFormUser(List.of(DECLARER.address()));

    @TempDir
    private static Path folder;

    private static Ottla broker;

    @BeforeAll
    static void start() {
        broker = Ottla.start(Settings.builder()
                .temporaryData()
                .set(
                        "listeners",
                        "PLAINTEXT://localhost:" + PORTS.getFirst() + ",SASL_PLAINTEXT://localhost:" + PORTS.getLast())
                .set("sasl.enabled.mechanisms", "PLAIN")
                .set("listener.name.sasl_plaintext.plain.sasl.jaas.config", MODULE + "user_ann=secret user_bob=secret;")
                .set("authorizer.class.name", AUTHORIZER)
                .set("super.users", "User:ANONYMOUS")
                .build());
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    private static ShortFormUser loggedIn(String user) throws IOException {
        Path file = Files.write(
                folder.resolve(user),
                List.of(
                        "security.protocol=SASL_PLAINTEXT",
                        "sasl.mechanism=PLAIN",
                        "sasl.jaas.config=" + MODULE + "username=" + user + " password=secret;"));
        return new ShortFormUser(
                List.of("--bootstrap-server=localhost:" + PORTS.getLast(), "--command-config=" + file));
    }

    @Test
    void aTeamMeetsItsLimitSeesItsOwnUseAndCannotChangeTheLimit() throws IOException {
        DECLARER.applyWith(
                0, team("payments", "topicPrefix: pay., maxPartitions: 4") + team("staff", "topicPrefix: hr."));
        ADMIN.run(0, "acls grant ann --manage pay.*");
        ShortFormUser ann = loggedIn("ann");

        ann.run(0, "topics create pay.a --partitions 3");
        assertThat(ann.run(1, "topics create pay.b --partitions 2"))
                .contains("at most 4 partitions. The team has 3, and the change would add 2.");
        assertThat(ann.run(0, "teams list"))
                .containsPattern("pay. +payments +1 +3 of 4 +unbounded +- +within limits")
                .doesNotContain("staff");
        assertThat(ann.run(1, "teams delete pay.")).contains("you lack AlterConfigs on the cluster");
        assertThat(ann.run(1, "teams delete hr.")).contains("you see no team");

        ADMIN.run(0, "acls grant bob --read pay.a");
        assertThat(loggedIn("bob").run(0, "teams list --json").strip()).isEqualTo("{\"teams\":[],\"complete\":false}");

        ADMIN.run(0, "teams delete pay. --dry-run");
        assertThat(DECLARER.export().out())
                .contains("kind: KafkaTeam", "topicPrefix: pay.\n  owner: payments\n  maxPartitions: 4\n");
        ADMIN.run(0, "teams delete pay.");
        ann.run(0, "topics create pay.b --partitions 2");
    }

    @Test
    void statusAndTheMetricsNameTheOwnerOfAGroupsTopic() throws Exception {
        try (Ottla node = Ottla.start(Settings.builder()
                        .temporaryData()
                        .listen("localhost", 0)
                        .set("ottla.metrics.listener", "localhost:0")
                        .build());
                Admin admin = Admin.create(Map.of("bootstrap.servers", node.bootstrapServers()));
                var producer = new KafkaProducer<>(
                        Map.of("bootstrap.servers", node.bootstrapServers()),
                        new StringSerializer(),
                        new StringSerializer())) {
            DeclaringUser.at(node)
                    .applyWith(0, team("payments", "topicPrefix: pay.") + topic("pay.a", "partitions: 1"));
            producer.send(new ProducerRecord<>("pay.a", 0, System.currentTimeMillis() - 600_000, "key", "old"))
                    .get();
            admin.alterConsumerGroupOffsets("audit", Map.of(new TopicPartition("pay.a", 0), new OffsetAndMetadata(0)))
                    .all()
                    .get();

            assertThat(StatusRun.of(node.bootstrapServers(), "--json").output())
                    .contains("\"group\":\"audit\",\"rack\":null,\"owner\":\"payments\"")
                    .doesNotContain("setting-ignored");
            Await.until(() -> {
                try (InputStream in = URI.create(
                                "http://" + node.metricsEndpoint().orElseThrow() + "/metrics")
                        .toURL()
                        .openStream()) {
                    String page = new String(in.readAllBytes(), StandardCharsets.UTF_8);
                    return page.contains("ottla_finding{kind=\"group-left-over\",level=\"note\",owner=\"payments\"} 1")
                            && page.contains(
                                    "ottla_group_lag_records{group=\"audit\",owner=\"payments\",topic=\"pay.a\"} 1");
                }
            });
        }
    }

    @Test
    void theListsOfTopicsAndGroupsNameTheOwners() throws Exception {
        DECLARER.applyWith(
                0,
                team("sales", "topicPrefix: sale.")
                        + topic("sale.a", "partitions: 1")
                        + topic("free", "partitions: 1"));
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", "localhost:" + PORTS.getFirst()))) {
            for (var read : Map.of("audit", "sale.a", "sale.job", "free", "loose", "free")
                    .entrySet()) {
                admin.alterConsumerGroupOffsets(
                                read.getKey(), Map.of(new TopicPartition(read.getValue(), 0), new OffsetAndMetadata(0)))
                        .all()
                        .get();
            }
        }

        assertThat(ADMIN.run(0, "topics list"))
                .containsPattern("LAST READ +OWNER")
                .containsPattern("(?m)^sale.a .* sales$")
                .containsPattern("(?m)^free .* -$");
        assertThat(ADMIN.run(0, "topics list --json")).contains("\"owner\":\"sales\"", "\"owner\":null");
        assertThat(ADMIN.run(0, "groups list"))
                .containsPattern("(?m)^audit .* sales$")
                .containsPattern("(?m)^sale.job .* sales$")
                .containsPattern("(?m)^loose .* -$");
        assertThat(ADMIN.run(0, "groups describe audit")).contains(", owner sales");
        assertThat(ADMIN.run(0, "groups describe audit --json")).contains("\"owner\":\"sales\"");
        assertThat(ADMIN.run(0, "topics list --unused 30d")).doesNotContain("OWNER");
    }

    @Test
    void oneFileRaisesALimitAndUsesIt() {
        DECLARER.applyWith(0, team("shop", "topicPrefix: shop., maxPartitions: 1"));
        String topic = topic("shop.a", "partitions: 2");

        assertThat(DECLARER.applyWith(1, topic)).contains("at most 1 partition.", "Nothing was changed.");
        assertThat(DECLARER.applyWith(0, topic + team("shop", "topicPrefix: shop., maxPartitions: 2")))
                .contains("Made 2 changes");
    }

    @Test
    void automaticCreationTellsTheClientToGiveUp() throws IOException {
        DECLARER.applyWith(0, team("logs", "topicPrefix: log., maxBytes: 1TB"));
        var request = new MetadataRequest()
                .topics(List.of(new MetadataRequest.MetadataRequestTopic().name("log.a")))
                .allowAutoTopicCreation(true);

        MetadataResponse answer =
                DECLARER.ask(brokers -> brokers.ask(BrokerCalls.ANY, request, MetadataResponse.class));

        assertThat(answer.topics().getFirst().errorCode()).isEqualTo(ErrorCode.POLICY_VIOLATION.code());
    }

    @Test
    void statusNamesTheLimitThatRefusesAProducersTopic() {
        try (Ottla node = Ottla.start(Settings.builder()
                        .temporaryData()
                        .listen("localhost", 0)
                        .build());
                var producer = new KafkaProducer<>(
                        Map.of("bootstrap.servers", node.bootstrapServers(), "max.block.ms", "100"),
                        new StringSerializer(),
                        new StringSerializer())) {
            DeclaringUser.at(node)
                    .applyWith(0, team("web", "topicPrefix: web., maxPartitions: 2") + topic("web.a", "partitions: 2"));

            assertThatThrownBy(() -> producer.partitionsFor("web.b")).isInstanceOf(KafkaException.class);

            Await.until(() ->
                    StatusRun.of(node.bootstrapServers(), "--json").output().contains("web.b"));
            assertThat(StatusRun.of(node.bootstrapServers(), "--json").output())
                    .contains("at most 2 partitions. The team has 2, and the change would add 1.");
        }
    }

    @Test
    void aStartAddsATeamAndSurvivesItsRefusal() throws IOException {
        Path file = Files.writeString(
                folder.resolve("web.yaml"),
                team("web", "topicPrefix: web., maxPartitions: 2")
                        + topic("web.a", "partitions: 2")
                        + topic("web.b", "partitions: 1"));
        Settings settings = Settings.builder()
                .listen("localhost", 0)
                .data(folder.resolve("data"))
                .set("ottla.provision.files", file.toString())
                .build();

        for (int start = 0; start < 2; start++) {
            try (Ottla node = Ottla.start(settings)) {
                assertThat(ShortFormUser.at(node.endpoints().getFirst()).run(0, "teams list"))
                        .contains("2 of 2");
            }
        }
    }

    @Test
    void aRestoreBringsBackATeamThatIsOverItsLimit() {
        Path backup = folder.resolve("backup");
        try (BackupSite old = new BackupSite(backup, Map.of());
                BackupSite fresh = new BackupSite(backup, Map.of())) {
            DeclaringUser.at(old.site.broker).applyWith(0, topic("pay.a", "partitions: 3"));
            DeclaringUser.at(old.site.broker).applyWith(0, team("payments", "topicPrefix: pay., maxPartitions: 2"));
            old.succeed("create");

            assertThat(fresh.succeed("restore", "--dry-run"))
                    .contains("The point has 1 team, which only --quotas restores.");
            assertThat(fresh.succeed("restore", "--quotas")).contains("Restored 1 team.");
            assertThat(ShortFormUser.at(fresh.site.broker.endpoints().getFirst())
                            .run(0, "teams list"))
                    .contains("3 of 2", "too many partitions");
        }
    }
}
