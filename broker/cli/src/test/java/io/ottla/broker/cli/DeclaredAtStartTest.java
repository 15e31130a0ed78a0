package io.ottla.broker.cli;

import static io.ottla.broker.provision.Resources.AUTHORIZER;
import static io.ottla.broker.provision.Resources.SCRAM;
import static io.ottla.broker.provision.Resources.group;
import static io.ottla.broker.provision.Resources.mayWrite;
import static io.ottla.broker.provision.Resources.secret;
import static io.ottla.broker.provision.Resources.topic;
import static io.ottla.broker.provision.Resources.user;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.BrokerStartException;
import io.ottla.broker.Ottla;
import io.ottla.broker.cluster.OttlaCluster;
import io.ottla.broker.config.KafkaVariables;
import io.ottla.broker.config.Settings;
import io.ottla.broker.config.SettingsBridge;
import io.ottla.broker.net.LogLines;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.security.audit.AuditLine;
import io.ottla.testkit.Await;
import io.ottla.testkit.FreePorts;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.MetadataRequest;
import io.ottla.wire.message.MetadataResponse;
import io.ottla.wire.message.MetadataResponse.MetadataResponseTopic;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Brokers add what their settings declare, before they are ready. */
@Tag("full")
@Timeout(180)
class DeclaredAtStartTest {
    private static final String SHOP = topic("orders", "partitions: 3, config: {retention.ms: 1000}")
            + group("workers", "ottla.share.order: key")
            + user("shop", SCRAM, mayWrite("name: orders"), "quotas: {producerByteRate: 1000}")
            + secret("hush");

    private final List<Integer> ports = FreePorts.pick(2);
    private final DeclaringUser admin = new DeclaringUser(ports.getFirst());

    @TempDir
    private Path folder;

    private Settings.Builder single() {
        return Settings.builder().listen("localhost", admin.port()).data(folder.resolve("1"));
    }

    private Settings.Builder inCluster(Settings.Builder node) {
        return node.set("controller.quorum.voters", "1@localhost:" + ports.getLast())
                .newClusterId("5L6g3nShT-eMCtK--X86sw");
    }

    private Settings.Builder onlyController() {
        return inCluster(single())
                .set(
                        "listeners",
                        "PLAINTEXT://localhost:" + admin.port() + ",CONTROLLER://localhost:" + ports.getLast());
    }

    private Ottla startSecondBroker() {
        return Ottla.start(inCluster(Settings.builder())
                .listen("localhost", 0)
                .data(folder.resolve("2"))
                .set("node.id", "2")
                .set("process.roles", "broker")
                .build());
    }

    private String fileWith(String resources) throws IOException {
        return Files.writeString(folder.resolve("shop.yaml"), resources).toString();
    }

    private static Settings.Builder declaring(Settings.Builder node, String file) {
        return node.set("ottla.provision.files", file)
                .set("authorizer.class.name", AUTHORIZER)
                .set("super.users", "User:ANONYMOUS");
    }

    /** Asks as a producer does, as soon as the port is open. */
    private MetadataResponseTopic firstAnswer(String topic) throws InterruptedException {
        var request = new MetadataRequest()
                .topics(List.of(new MetadataRequest.MetadataRequestTopic().name(topic)))
                .allowAutoTopicCreation(true);
        while (true) {
            try {
                return admin.ask(brokers -> brokers.ask(BrokerCalls.ANY, request, MetadataResponse.class))
                        .topics()
                        .getFirst();
            } catch (IOException notYetOpen) {
                Thread.sleep(5);
            }
        }
    }

    private static <T> CompletableFuture<T> meanwhile(Supplier<T> task) {
        return CompletableFuture.supplyAsync(task, Thread.ofPlatform().daemon()::start);
    }

    private String status() {
        return CommandRun.of(StatusProgram::new, "status", "--json", admin.address())
                .out();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSingleNodeHasAllInItsFirstAnswer(boolean namesItsController) throws Exception {
        Settings settings = declaring(namesItsController ? onlyController() : single(), fileWith(SHOP))
                .build();
        CompletableFuture<Ottla> starting = meanwhile(() -> Ottla.start(settings));

        MetadataResponseTopic orders = firstAnswer("orders");

        try (Ottla node = starting.get()) {
            assertThat(orders.partitions()).hasSize(3);
            DeclaringUser.at(node).applyWith(0, SHOP, "--check");
        }
    }

    @Test
    void aLaterStartAddsWhatIsMissingAndChangesNothing() throws IOException {
        Ottla.start(declaring(single(), fileWith(SHOP)).build()).close();
        String changed = SHOP.replace("1000", "2000").replace("Write", "Read") + topic("fresh", "");

        try (Ottla node = Ottla.start(declaring(single(), fileWith(changed)).build())) {
            assertThat(DeclaringUser.at(node).export().out())
                    .contains("fresh", "[Read, Write]")
                    .doesNotContain("2000");
        }
    }

    @Test
    void aDeletedTopicThatAClientAsksForReturnsAsDeclared() throws Exception {
        try (Ottla node =
                Ottla.start(single().set("ottla.provision.topics", "orders:3").build())) {
            var id = firstAnswer("orders").topicId();
            DeclaringUser.at(node).ask(brokers -> Topics.delete(brokers, id, 60_000));

            MetadataResponseTopic again = firstAnswer("orders");

            assertThat(again.topicId()).isNotEqualTo(id);
            assertThat(again.partitions()).hasSize(3);
        }
    }

    @Test
    void aRefusedFileStopsASingleNodeAndChangesNothing() throws IOException {
        String file = fileWith(topic("orders", "") + user("shop", "quotas: {producerByteRate: 1.5}"));

        assertThatThrownBy(() -> Ottla.start(declaring(single(), file).build()))
                .isInstanceOf(BrokerStartException.class)
                .hasMessageContaining("shop.yaml, line 2: cannot change the quotas");

        try (Ottla node = Ottla.start(single().build())) {
            assertThat(DeclaringUser.at(node).export()).isEqualTo(new CommandRun(0, "", ""));
            assertThat(admin.applyWith(1, SHOP, "--wait")).contains("has no authorizer");
        }
    }

    @Test
    void aRefusedTopicOfTheVariableIsOnlyAFinding() {
        var variable = KafkaVariables.read(Map.of("KAFKA_CREATE_TOPICS", "huge:20000,small:2"));

        try (Ottla node = Ottla.start(SettingsBridge.wrap(
                SettingsBridge.unwrap(single()).given(variable).build()))) {
            assertThat(DeclaringUser.at(node).export().out()).contains("small");
            assertThat(status()).contains("declared-missing").doesNotContain("huge");
        }
    }

    @Test
    void eachOfThreeNodesHasAllWhenItIsReady() throws IOException {
        String resources = SHOP + topic("wide", "replicas: 3");
        String file = fileWith(resources);

        try (OttlaCluster cluster = OttlaCluster.start(List.of(0, 0, 0), (id, node) -> declaring(node, file))) {
            for (int id = 1; id <= 3; id++) {
                assertThat(DeclaringUser.at(cluster.broker(id)).applyWith(0, resources, "--check"))
                        .doesNotContain("replication factor");
            }
        }
    }

    @Test
    void readinessEarlyClientsAndApplyWaitForEnoughBrokers() throws Exception {
        var applying = meanwhile(() -> admin.applyWith(0, topic("late", "replicas: 2"), "--wait"));
        var starting = meanwhile(() -> Ottla.start(
                onlyController().set("ottla.provision.topics", "orders:3:2").build()));

        assertThat(firstAnswer("orders").errorCode()).isEqualTo(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code());
        assertThat(firstAnswer("undeclared").partitions()).hasSize(1);
        assertThat(starting).isNotDone();

        try (Ottla second = startSecondBroker()) {
            starting.get();
            assertThat(firstAnswer("orders").partitions())
                    .hasSize(3)
                    .allMatch(each -> each.replicaNodes().size() == 2);
            assertThat(applying.get()).contains("Made 1 change.");
        } finally {
            starting.get().close();
        }
    }

    @Test
    @Tag("long")
    void afterItsPatienceABrokerIsReadyWithAFindingAndKeepsTrying() throws Exception {
        try (Ottla first = Ottla.start(
                onlyController().set("ottla.provision.topics", "orders:3:2").build())) {
            assertThat(status()).contains("declared-missing");
            var applying = meanwhile(() -> admin.applyWith(0, topic("late", "replicas: 2"), "--wait"));

            try (Ottla second = startSecondBroker()) {
                Await.until(() -> !status().contains("declared-missing"));
                assertThat(applying.get()).contains("Made 1 change.");
                assertThat(DeclaringUser.at(first).export().out()).contains("orders");
            }
        }
    }

    @Test
    void aRevokedRightStaysAwayWhileAnotherResourceIsMissing() throws Exception {
        Ottla.start(declaring(onlyController(), fileWith(SHOP)).build()).close();
        Settings settings = declaring(onlyController(), fileWith(SHOP + topic("wide", "replicas: 2")))
                .build();
        var starting = meanwhile(() -> Ottla.start(settings));

        admin.applyWith(0, user("shop", "authorization: {acls: []}"), "--wait");

        try (Ottla second = startSecondBroker()) {
            starting.get();
            assertThat(admin.export().out()).contains("wide").doesNotContain("Write");
        } finally {
            starting.get().close();
        }
    }

    @Test
    void aRefusedTopicDoesNotHoldUpTheAutomaticCreationOfOthers() throws Exception {
        var variable = KafkaVariables.read(Map.of("KAFKA_CREATE_TOPICS", "huge:20000,small:2"));
        try (Ottla node = Ottla.start(SettingsBridge.wrap(
                SettingsBridge.unwrap(single()).given(variable).build()))) {
            var id = firstAnswer("small").topicId();
            DeclaringUser.at(node).ask(brokers -> Topics.delete(brokers, id, 60_000));

            assertThat(firstAnswer("small").partitions()).hasSize(2);
        }
    }

    @Test
    void theAuditLogHasTheRightsThatANodeAddsButNotItsTopics() throws Exception {
        try (LogLines log = new LogLines(AuditLine.LOGGER);
                Ottla node = Ottla.start(declaring(single(), fileWith(SHOP)).build())) {
            assertThat(log.everything()).contains("acl-created", "password-set").doesNotContain("topic-created");

            DeclaringUser.at(node).applyWith(0, topic("asked", ""));
            assertThat(log.everything()).containsOnlyOnce("topic-created");
        }
    }

    @Test
    void theAuditLogNamesTheClientThatFirstUsesATopic() throws Exception {
        try (LogLines log = new LogLines(AuditLine.LOGGER);
                Ottla node = Ottla.start(single().build())) {
            firstAnswer("used");
            firstAnswer("used");

            assertThat(log.lines())
                    .singleElement()
                    .asString()
                    .contains("User:ANONYMOUS", "topic-created", "\"used\"", "first-use");
        }
    }
}
