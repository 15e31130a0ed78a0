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

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.broker.net.LogLines;
import io.ottla.broker.peer.client.Acls;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.Quotas;
import io.ottla.broker.peer.client.ScramCredentials;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.provision.Additions;
import io.ottla.broker.provision.Resources;
import io.ottla.broker.provision.plan.NeededMechanisms;
import io.ottla.broker.security.audit.AuditLine;
import io.ottla.controller.access.Acl;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.image.ClientQuotasImage.Entity;
import io.ottla.controller.image.ClientQuotasImage.Part;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.image.ScramMechanism;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code ottla apply} and {@code ottla export} on a node with ACLs, and with logins at its second listener. */
@Tag("full")
@Timeout(120)
class ApplyProgramTest {
    private static final String MODULE = "org.apache.kafka.common.security.scram.ScramLoginModule required";

    private static final String SHOP = topic("orders", "partitions: 2, config: {retention.ms: 7.2e+06}")
            + topic("dlq.orders", "config: {errors.deadletterqueue.group.enable: true}")
            + group("workers", "ottla.share.order: key, errors.deadletterqueue.topic.name: dlq.orders")
            + user("shop", SCRAM, mayWrite("name: orders"), "quotas: {producerByteRate: 1e+08}")
            + secret("hush");

    private final Ottla broker = start();
    private final DeclaringUser admin = DeclaringUser.at(broker);

    private static Ottla start() {
        return Ottla.start(Settings.builder()
                .temporaryData()
                .set("listeners", "PLAINTEXT://localhost:0,SASL_PLAINTEXT://localhost:0")
                .set("sasl.enabled.mechanisms", "SCRAM-SHA-512")
                .set("listener.name.sasl_plaintext.scram-sha-512.sasl.jaas.config", MODULE + ";")
                .set("authorizer.class.name", AUTHORIZER)
                .set("super.users", "User:ANONYMOUS")
                .set("log.retention.hours", "1")
                .build());
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    @Test
    void onlyARealRunChangesAndASecondSetsOnlyPasswords() throws Exception {
        assertThat(admin.applyWith(0, SHOP, "--dry-run")).contains("create the topic orders with partitions=2");
        assertThat(admin.applyWith(1, SHOP, "--check")).contains("by 6 changes");
        assertThat(admin.export()).isEqualTo(new CommandRun(0, "", ""));

        assertThat(admin.applyWith(0, SHOP)).contains("Made 6 changes.").doesNotContain("hush");

        assertThat(admin.applyWith(0, SHOP, "--check")).contains("did not compare 1 password");
        assertThat(admin.apply(SHOP, "--json").json())
                .containsEntry("applied", true)
                .containsEntry(
                        "changes",
                        List.of(Map.of(
                                "action", "set-password", "name", "shop", "text", "set the password of shop again")));
    }

    @Test
    void timesAndSizesMayHaveUnits() throws Exception {
        String orders = topic("orders", "config: {retention.ms: 7d, retention.bytes: 10 GB}");

        assertThat(admin.applyWith(0, orders)).contains("retention.bytes=10000000000, retention.ms=604800000");
        assertThat(admin.applyWith(0, orders)).contains("There is nothing to change.");
    }

    @Test
    void aCommandThatLogsInSetsOnlyAChangedPassword(@TempDir Path folder) throws Exception {
        String root = user(
                "root", SCRAM, "authorization: {type: simple, acls: [{resource: {type: cluster}, operations: [All]}]}");
        admin.applyWith(0, root + user("shop", SCRAM) + secret("hush"));
        Path login = Files.writeString(
                folder.resolve("root.properties"),
                "security.protocol=SASL_PLAINTEXT\nsasl.mechanism=SCRAM-SHA-512\nsasl.jaas.config=" + MODULE
                        + " username=root password=hush;\n");
        DeclaringUser loggedIn = new DeclaringUser(broker.endpoints().getLast().port());
        String config = "--command-config=" + login;

        assertThat(loggedIn.applyWith(0, user("shop", SCRAM) + secret("hush"), config))
                .contains("There is nothing to change.");
        assertThat(loggedIn.applyWith(0, user("shop", SCRAM) + secret("other"), config))
                .contains("set the password of shop again");
        assertThat(loggedIn.applyWith(0, user("shop", SCRAM) + secret("other"), config))
                .contains("There is nothing to change.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            partitions: two                       | 2 | a whole number
            partitions: 1                         | 1 | cannot shrink
            partitions: 3                         | 1 | needs --force
            config: {}                            | 1 | from 7200000 to 3600000
            config: {retention.ms: -1, color: red} | 1 | color
            topicName: wide, replicas: 2          | 1 | cannot create the topic wide
            """)
    void oneWrongOrHarmfulResourceStopsAll(String spec, int exitCode, String reason) {
        admin.applyWith(0, SHOP);
        CommandRun before = admin.export();

        assertThat(admin.applyWith(exitCode, topic("fresh", "") + topic("orders", spec)))
                .contains("standard input, line 2: ", reason);

        assertThat(admin.export()).isEqualTo(before);
    }

    @Test
    void forceEmptiesTheDeclaredPartsAndLeavesTheRest() {
        admin.applyWith(0, SHOP);

        admin.applyWith(0, topic("orders", "partitions: 3, config: {}") + user("shop", "quotas: {}"), "--force");

        assertThat(admin.export().out())
                .contains("partitions: 3", "name: dlq.orders", "[Write]", "workers")
                .doesNotContain("retention.ms", "quotas");
    }

    @Test
    void aResetToALongerDynamicDefaultNeedsNoForce() throws IOException {
        admin.applyWith(0, SHOP);
        var forEver = List.of(Configs.Edit.SET.of("log.retention.ms", "-1"));
        admin.ask(brokers -> Configs.change(brokers, ConfigResource.CLUSTER_DEFAULT, forEver, false));

        assertThat(admin.applyWith(0, topic("orders", "config: {}"))).contains("reset retention.ms (was 7200000)");
    }

    @Test
    void anExportMakesAnEqualClusterAndNamesWhatItCannotHold() throws IOException {
        admin.applyWith(0, SHOP);
        var ofClient = new Entity(List.of(new Part(Part.CLIENT_ID, Optional.of("app"))));
        var quota = new Quotas.Change(ofClient, Map.of("consumer_byte_rate", 5.0), Set.of());
        admin.ask(brokers -> Quotas.change(brokers, List.of(quota), false));
        var ofTeam = new Acl(
                ResourceKind.TOPIC.code(), "t", Acl.LITERAL, "Group:team", "*", Operation.READ.code(), Acl.ALLOW);
        admin.ask(brokers -> Acls.create(brokers, List.of(ofTeam)));

        CommandRun export = admin.export();

        assertThat(export.exitCode()).isEqualTo(1);
        assertThat(export.err()).contains("consumer_byte_rate=5 of the client-id app", "allow Group:team to Read");
        try (Ottla empty = start()) {
            assertThat(DeclaringUser.at(empty).applyWith(0, export.out())).contains("Made 5 changes.");
            assertThat(DeclaringUser.at(empty).export()).isEqualTo(new CommandRun(0, export.out(), ""));
        }
    }

    @Test
    void morePartitionsThanOneRequestTakesAreDivided() {
        String many = IntStream.range(0, 30)
                .mapToObj(id -> topic("t" + id, "partitions: 400"))
                .collect(Collectors.joining());

        assertThat(admin.applyWith(0, many, "--dry-run")).contains("30 changes");
    }

    @Test
    void aDeclaredUserWritesWithoutAnErrorWhileItsAclsAreReplaced() throws Exception {
        admin.applyWith(0, SHOP.replace("hush", "former"));
        admin.applyWith(0, SHOP);
        Map<String, Object> login = Map.of(
                "bootstrap.servers",
                broker.endpoints().getLast().toString(),
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "SCRAM-SHA-512",
                "sasl.jaas.config",
                MODULE + " username=shop password=hush;",
                "linger.ms",
                0);
        var order = new ProducerRecord<String, String>("orders", "one");
        try (var producer = new KafkaProducer<>(login, new StringSerializer(), new StringSerializer());
                ExecutorService thread = Executors.newSingleThreadExecutor()) {
            producer.send(order).get();
            Future<?> replacing = thread.submit(() -> {
                for (int round = 0; round < 30; round++) {
                    String topics = round % 2 == 0 ? "name: ord, patternType: prefix" : "name: orders";
                    assertThat(admin.applyWith(0, user("shop", mayWrite(topics))))
                            .contains("Made 2 changes.");
                }
            });
            while (!replacing.isDone()) {
                producer.send(order).get();
            }
            replacing.get();

            admin.applyWith(0, user("shop", "authorization: {acls: []}"));
            assertThatThrownBy(() -> producer.send(order).get()).hasMessageContaining("TopicAuthorizationException");
        }
    }

    @Test
    void aNewPasswordAlsoReplacesThatOfTheOtherMechanism() throws Exception {
        for (ScramMechanism mechanism : ScramMechanism.values()) {
            var former = new ScramCredentials.Password("shop", mechanism, "former");
            admin.ask(brokers -> ScramCredentials.set(brokers, List.of(former)));
        }

        try (LogLines log = new LogLines(AuditLine.LOGGER)) {
            admin.applyWith(0, user("shop", SCRAM) + user("fresh", SCRAM) + secret("hush"));

            assertThat(log.everything().replace('"', '\''))
                    .contains("'shop','mechanism':'SCRAM-SHA-256'", "'shop','mechanism':'SCRAM-SHA-512'")
                    .doesNotContain("'fresh','mechanism':'SCRAM-SHA-256'");
        }
    }

    @Test
    void anEarlierCompactionNeedsForce() {
        admin.applyWith(0, topic("prices", "config: {cleanup.policy: compact}"));
        admin.applyWith(0, topic("prices", "config: {cleanup.policy: compact, min.compaction.lag.ms: 9000}"));

        assertThat(admin.applyWith(1, topic("prices", "config: {cleanup.policy: compact}")))
                .contains("min.compaction.lag.ms goes from 9000 to 0");
    }

    @Test
    void kafkasListOfRemoteSegmentsIsNeitherExportedNorApplied() throws IOException {
        var segments = new Topics.NewTopic("__remote_log_metadata", 1, 1, Map.of());
        admin.ask(brokers -> Topics.create(brokers, segments.request(60_000)));

        assertThat(admin.export().out()).isEmpty();
        assertThat(admin.applyWith(0, topic("orders", "") + topic(segments.name(), "partitions: 2"), "--force"))
                .contains("is skipped", "Made 1 change.");
    }

    @Test
    void eachSafeguardIsAddedFreelyAndEndsOnlyByForce() {
        List<String> ofTopic = List.of(
                "flush.messages: 1",
                "flush.ms: 5",
                "min.insync.replicas: 2",
                "max.compaction.lag.ms: 9000",
                "message.timestamp.type: LogAppendTime",
                "message.timestamp.before.max.ms: 5",
                "message.timestamp.after.max.ms: 5",
                "errors.deadletterqueue.group.enable: true",
                "ottla.delivery.delay.ms: 5");
        List<String> ofGroup = List.of(
                "ottla.share.order: key",
                "share.isolation.level: read_committed",
                "share.delivery.count.limit: 9",
                "errors.deadletterqueue.topic.name: dlq.t",
                "errors.deadletterqueue.copy.record.enable: true");
        String bare = topic("t", "config: {}") + group("g", "");
        admin.applyWith(0, bare);
        admin.applyWith(
                0, topic("t", "config: {" + String.join(", ", ofTopic) + "}") + group("g", String.join(", ", ofGroup)));

        assertThat(admin.applyWith(1, bare))
                .contains(Stream.concat(ofTopic.stream(), ofGroup.stream())
                        .map(line -> line.replace(":", " goes from"))
                        .toList());
        admin.applyWith(0, bare, "--force");
        admin.applyWith(1, topic("t", "config: {unclean.leader.election.enable: true}"));
        admin.applyWith(0, topic("t", "config: {min.insync.replicas: 1, flush.ms: " + Long.MAX_VALUE + "}"));
        admin.applyWith(0, bare);
    }

    @Test
    void aRetryOfAStartAddsOnlyThePartsThatItHasNeverSeen() throws IOException {
        Additions additions = new Additions(
                NeededMechanisms.DECLARED,
                Resources.read(user(
                                "ann",
                                "authentication: {type: scram-sha-512}",
                                mayWrite("name: a"),
                                "quotas: {producerByteRate: 9}")
                        + user("bob", SCRAM, mayWrite("name: b"), "quotas: {producerByteRate: 1.5}")
                        + secret("hush")));
        BrokerCalls.Question<String> attempt =
                brokers -> additions.attempt(brokers, problem -> false).toString();
        admin.ask(attempt);
        assertThat(admin.export().out()).contains("ann", "bob", "producerByteRate");
        admin.applyWith(
                0, user("ann", "authorization: {acls: []}", "quotas: {}") + user("bob", "authorization: {acls: []}"));

        assertThat(admin.ask(attempt)).contains("ann needs a password", "cannot change the quotas of bob");
        assertThat(admin.export().out()).isEmpty();
    }

    @Test
    void aStartGivesNoPasswordToAUserWhoseQuotaIsRefused() throws IOException {
        Additions additions = new Additions(
                NeededMechanisms.DECLARED,
                Resources.read(
                        user("ann", SCRAM) + user("bob", SCRAM, "quotas: {producerByteRate: 1.5}") + secret("hush")));
        admin.ask(brokers -> additions.attempt(brokers, problem -> false));

        assertThat(admin.ask(ScramCredentials::all).value()).containsOnlyKeys("ann");
    }

    @Test
    void aMoveToACertificateNamesWhatTheFormerLoginKeeps() {
        String moved = user("shop", "authentication: {type: tls}", mayWrite("name: orders"));
        String kept = "the user shop still has a password for SCRAM-SHA-512, ACLs, quotas;"
                + " remove that with 'ottla configs' and 'ottla kafka-acls'";
        admin.applyWith(0, SHOP);

        assertThat(admin.applyWith(1, moved)).contains(kept, "Made ");
        assertThat(admin.applyWith(1, moved, "--check")).contains(kept);
        assertThat(admin.applyWith(0, moved + SHOP, "--check")).doesNotContain("still has");
    }

    @Test
    void aMoveToAPasswordNamesWhatTheCertificateKeeps() {
        String tls = "authentication: {type: tls-external}";
        admin.applyWith(0, user("shop", tls, mayWrite("name: orders")));

        assertThat(admin.applyWith(0, SHOP, "--force")).contains("the user CN=shop still has ACLs");
        admin.applyWith(1, SHOP, "--check");
        admin.applyWith(0, user("shop", tls, "authorization: {acls: []}"), "--force");
        admin.applyWith(0, SHOP, "--check");
    }

    @Test
    void thePartsThatAUserNoLongerDeclaresAreNamed() {
        admin.applyWith(0, SHOP);

        assertThat(admin.applyWith(0, user("shop"), "--check"))
                .contains("the user shop keeps what the files leave out: a password for SCRAM-SHA-512, ACLs, quotas");
    }
}
