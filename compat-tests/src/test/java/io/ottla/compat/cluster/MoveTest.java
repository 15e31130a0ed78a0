package io.ottla.compat.cluster;

import static io.ottla.compat.cluster.NumberReader.PARTITIONS;
import static io.ottla.compat.cluster.NumberReader.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Founding;
import io.ottla.compat.process.NodeSecurity;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.Quorum;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.tool.ReferenceJvm;
import io.ottla.compat.tool.ToolProcess;
import io.ottla.compat.tool.ToolResult;
import io.ottla.testkit.Await;
import io.ottla.testkit.Guarantee;
import io.ottla.testkit.Portion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Ottla replaces three nodes of Kafka one by one on the same folders, and Kafka replaces them again. Applications with
 * all kinds of groups keep running. They see no error, and no record is lost, doubled or out of order.
 */
@Tag("long")
class MoveTest {
    private static final Duration DONE_WITHIN = Duration.ofMinutes(2);

    /** Kafka's errors about records and messages that it cannot use. It logs many others whenever leaders change. */
    private static final Pattern MISUNDERSTANDING =
            Pattern.compile("FATAL|\\bfault\\b|Replaying|Error loading|Error reading field"
                    + "|(UnsupportedVersion|InvalidRequest|CorruptRecord|Schema|BufferUnderflow)Exception");

    /** The user of the applications, and the prefix of all names that it may use. */
    private static final String APP = "app";

    @TempDir
    private Path folder;

    private final List<NumberReader> readers = new ArrayList<>();

    @AutoClose
    private ProcessCluster cluster;

    @AutoClose
    private Admin admin;

    @AutoClose
    private NumberedRecords numbers;

    private Map<String, Object> connection;

    @AfterEach
    void endApplications() {
        assertAll(readers.stream().map(reader -> reader::close));
    }

    @Test
    @Guarantee("handover")
    void allNodesMoveAndOneGoesBack() throws Exception {
        found(ReferenceJvm.QUICK, Quorum.DYNAMIC, NodeSecurity.NONE);
        startApplications(ReferenceJvm.QUICK);
        assertNoObstacle();
        replace(TargetKind.OTTLA, 1, 2, 3);
        replace(TargetKind.REFERENCE, 1);
        checkResults();
    }

    @ParameterizedTest
    @MethodSource("releases")
    void aPlainClusterMovesAndGoesBack(ReferenceJvm kafka) throws Exception {
        found(kafka, Quorum.STATIC, NodeSecurity.NONE);
        startApplications(kafka);
        assertNoObstacle();
        replace(TargetKind.OTTLA, 1, 2, 3);
        replace(TargetKind.REFERENCE, 1, 2, 3);
        checkResults();
    }

    @ParameterizedTest
    @MethodSource("releases")
    void aClusterWithTlsScramAndAclsMovesAndGoesBack(ReferenceJvm kafka) throws Exception {
        found(
                kafka,
                Quorum.DYNAMIC,
                NodeSecurity.strictest(folder.resolve("tls"), List.of(TargetKind.REFERENCE))
                        .withAcls());
        addUserOfApplications();
        startApplications(kafka);
        assertNoObstacle();
        for (TargetKind kind : List.of(TargetKind.OTTLA, TargetKind.REFERENCE)) {
            replace(kind, 1, 2, 3);
            try (Admin limited = Admin.create(connection)) {
                assertThat(Clients.ask(() -> limited.listTopics().names()))
                        .contains(TOPIC)
                        .allMatch(name -> name.startsWith(APP));
            }
        }
        checkResults();
    }

    /** Kafka 3.9 knows no pre-vote. */
    @Test
    void ottlaIsElectedByAnOlderKafkaThatLacksRecords() throws Exception {
        found(ReferenceJvm.KAFKA_3_9, Quorum.STATIC, NodeSecurity.NONE);
        cluster.restartAs(3, TargetKind.OTTLA::create);
        cluster.node(1).stop();
        Topics.create(admin, new NewTopic("missed", 1, (short) 1));
        cluster.node(2).kill();
        cluster.node(3).kill();

        cluster.node(3).launch();
        cluster.node(1).start();

        assertThat(Clients.ask(() -> admin.listTopics().names())).contains("missed");
    }

    static Stream<ReferenceJvm> releases() {
        String named = System.getProperty("move.from", "QUICK,KAFKA_4_1,KAFKA_3_9");
        return Portion.of(Stream.of(named.split(",")).map(ReferenceJvm::valueOf));
    }

    private void found(ReferenceJvm kafka, Quorum quorum, NodeSecurity security) {
        cluster = Clusters.replicated(folder)
                .kind(TargetKind.REFERENCE)
                .formattedBy(Founding.BY_KAFKA)
                .quorum(quorum)
                .security(security)
                .configure(node -> node.with(kafka))
                .set("group.consumer.session.timeout.ms", "45000")
                .set("group.share.min.heartbeat.interval.ms", "500")
                .set("group.share.heartbeat.interval.ms", "500")
                .set("group.streams.min.heartbeat.interval.ms", "500")
                .set("group.streams.heartbeat.interval.ms", "500")
                .set("group.streams.initial.rebalance.delay.ms", "0")
                .set("share.coordinator.state.topic.num.partitions", "3")
                .set("broker.heartbeat.interval.ms", "500")
                .set("replica.fetch.backoff.ms", "100")
                // Each program then starts from a snapshot of the other.
                .set("metadata.log.max.record.bytes.between.snapshots", "4096")
                .start();
        admin = cluster.admin();
        connection = new HashMap<>(cluster.connection());
    }

    private void addUserOfApplications() {
        ScramCredentialInfo scram = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096);
        Clients.ask(
                () -> admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(APP, scram, "secret")))
                        .all());
        List<AclBinding> rights = Stream.of(ResourceType.TOPIC, ResourceType.GROUP, ResourceType.TRANSACTIONAL_ID)
                .map(type -> new AclBinding(
                        new ResourcePattern(type, APP, PatternType.PREFIXED),
                        new AccessControlEntry("User:" + APP, "*", AclOperation.ALL, AclPermissionType.ALLOW)))
                .toList();
        Clients.ask(() -> admin.createAcls(rights).all());
        connection.put(
                "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=app password=secret;");
    }

    private void startApplications(ReferenceJvm kafka) {
        List<NumberReader> all = new ArrayList<>(List.of(new NumberCopier("app-classic", connection, "classic")));
        NewTopic topic = new NewTopic(TOPIC, PARTITIONS, (short) 3);
        if (kafka == ReferenceJvm.KAFKA_3_9) {
            // Later releases refuse both settings.
            topic.configs(Map.of("segment.bytes", "100000", "message.downconversion.enable", "false"));
        } else {
            all.add(new NumberCopier("app-consumer", connection, "consumer"));
        }
        if (kafka == ReferenceJvm.QUICK) {
            set(new ConfigResource(ConfigResource.Type.GROUP, "app-share"), "share.auto.offset.reset", "earliest");
            all.add(new NumberWorker("app-share", connection));
            all.add(new NumberStream("app-streams", connection, folder.resolve("streams")));
        }
        all.forEach(reader -> Topics.create(admin, new NewTopic(reader.group, PARTITIONS, (short) 3)));
        Topics.create(admin, topic);
        Topics.awaitKnown(cluster, List.of(TOPIC));
        numbers = new NumberedRecords(connection, TOPIC, PARTITIONS, Map.of("linger.ms", 250));
        readers.addAll(all);
        readers.forEach(NumberReader::start);
        awaitProgress();
    }

    private void assertNoObstacle() throws IOException {
        Path client = Files.write(
                folder.resolve("client.properties"),
                cluster.connection().entrySet().stream().map(Object::toString).toList());
        Path server = cluster.node(1).settings().workFolder().resolve("server.properties");
        List<String> arguments = List.of(
                "move-check",
                "--bootstrap-server",
                cluster.bootstrap(),
                "--command-config=" + client,
                "--config=" + server);
        ToolResult result = ToolProcess.run(Founding.BY_OTTLA.command(arguments), null, DONE_WITHIN);
        assertThat(result.exitCode()).as(result.toString()).isZero();
        assertThat(result.text()).contains("Brokers: 3.", "No obstacle");
    }

    private void set(ConfigResource resource, String key, String value) {
        AlterConfigOp change = new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
        Clients.ask(() ->
                admin.incrementalAlterConfigs(Map.of(resource, List.of(change))).all());
    }

    /** Replaces nodes one by one. Each then leads its share of the partitions, and so coordinates groups and transactions. */
    private void replace(TargetKind kind, int... ids) {
        for (int id : ids) {
            cluster.restartAs(id, kind::create);
            Topics.create(admin, new NewTopic("made-with-" + kind + "-" + id, 1, (short) 2));
            set(new ConfigResource(ConfigResource.Type.TOPIC, TOPIC), "retention.ms", id + "000000000");
            Await.until(
                    DONE_WITHIN,
                    () -> "replicas in sync: " + partitions(),
                    () -> partitions().stream()
                            .allMatch(partition -> partition.isr().size()
                                    == partition.replicas().size()));
            Clients.ask(() -> admin.electLeaders(ElectionType.PREFERRED, null).partitions());
            awaitProgress();
        }
    }

    private List<TopicPartitionInfo> partitions() {
        Set<String> names = Clients.ask(() ->
                admin.listTopics(new ListTopicsOptions().listInternal(true)).names());
        return Clients.ask(() -> admin.describeTopics(names).allTopicNames()).values().stream()
                .flatMap(topic -> topic.partitions().stream())
                .toList();
    }

    private void awaitProgress() {
        numbers.awaitMore(0, 100);
        awaitReaders();
    }

    private void awaitReaders() {
        Map<TopicPartition, Long> ends = new NumberedLog(connection, TOPIC, PARTITIONS).ends();
        readers.forEach(reader -> reader.await(ends));
    }

    private void checkResults() throws InterruptedException, IOException {
        Map<Integer, List<Long>> written = numbers.end();
        new NumberedLog(connection, TOPIC, PARTITIONS).check(written);
        awaitReaders();
        endApplications();
        readers.forEach(reader -> reader.check(written));
        for (int partition = 0; partition < PARTITIONS; partition++) {
            new Replicas(admin, cluster.nodes()).awaitEqualLogs(new TopicPartition(TOPIC, partition));
        }
        assertThat(KafkaErrors.in(cluster.nodes())).noneMatch(MISUNDERSTANDING.asPredicate());
    }
}
