package io.ottla.compat.cluster;

import static io.ottla.compat.cluster.NumberReader.PARTITIONS;
import static io.ottla.compat.cluster.NumberReader.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Founding;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.tool.ToolProcess;
import io.ottla.compat.tool.ToolResult;
import io.ottla.testkit.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * One broker grows to three and four, and shrinks to three, by {@code ottla balance} and {@code ottla drain} alone.
 * A producer and an application with transactions keep running. They see no error, and no record is lost.
 */
@Tag("long")
class GrowAndShrinkTest {
    private static final Duration DONE_WITHIN = Duration.ofMinutes(3);
    private static final String GROUP = "app-copies";
    private static final String FAST = "--throttle=50000000";
    private static final Map<String, String> SETTINGS = Map.of(
            "offsets.topic.num.partitions", "3",
            "transaction.state.log.num.partitions", "3",
            "group.initial.rebalance.delay.ms", "0",
            // A copy then takes many fetches, between which the throttle acts.
            "replica.fetch.max.bytes", "4096");

    @TempDir
    private Path folder;

    @AutoClose
    private ProcessCluster cluster;

    @AutoClose
    private Admin admin;

    @ParameterizedTest
    @MethodSource("io.ottla.compat.OwnTarget#kinds")
    void clientsNoticeNothing(TargetKind kind) throws Exception {
        cluster = Clusters.growing(folder, kind, 1).set(SETTINGS).start();
        Map<String, Object> connection = cluster.connection();
        admin = Admin.create(connection);
        Topics.create(admin, new NewTopic(TOPIC, PARTITIONS, (short) 1));
        Topics.create(admin, new NewTopic(GROUP, PARTITIONS, (short) 1));
        NumberedLog log = new NumberedLog(connection, TOPIC, PARTITIONS);
        NumberReader copier = new NumberCopier(GROUP, connection, "classic");
        Map<Integer, List<Long>> written;
        copier.start();
        try (copier;
                NumberedRecords numbers =
                        new NumberedRecords(connection, TOPIC, PARTITIONS, Map.of("linger.ms", 100))) {
            numbers.awaitMore(0, 500);
            copier.await(log.ends());
            growToThree(kind);
            Target fourth = growToFour(kind);
            shrink(fourth);
            numbers.awaitMore(0, 100);
            written = numbers.end();
            copier.await(log.ends());
        }
        log.check(written);
        copier.check(written);
        assertOperatorsThrottleIsKept();
    }

    private void growToThree(TargetKind kind) {
        cluster.join(kind);
        cluster.join(kind);
        awaitBrokers(3);
        run(0, "balance", "--replicas=3", "--apply");
        awaitReplicas(Map.of(1, 12L, 2, 12L, 3, 12L));
        assertThat(run(1, "drain", "3", "--apply")).contains("too few brokers");
    }

    private Target growToFour(TargetKind kind) throws IOException, InterruptedException {
        Target fourth = cluster.join(kind);
        awaitBrokers(4);
        assertThat(run(0, "balance")).contains("Replicas to copy: 9,");
        assertThat(replicas()).doesNotContainKey(4);
        Process killed = new ProcessBuilder(command("balance", "--apply", "--throttle=1"))
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("killed.log").toFile())
                .start();
        try {
            Await.until(
                    DONE_WITHIN,
                    () -> "throttled moves",
                    () -> replicas().containsKey(4) && !throttles().isEmpty());
        } finally {
            killed.destroyForcibly().waitFor();
        }
        assertThat(run(0, "balance", "--apply", FAST)).contains("Going on");
        awaitReplicas(Map.of(1, 9L, 2, 9L, 3, 9L, 4, 9L));
        assertThat(run(0, "balance")).contains("Nothing to do");
        return fourth;
    }

    private void shrink(Target fourth) {
        assertThat(run(0, "drain", "4", "--apply", FAST)).contains("Broker 4 has no replicas");
        awaitReplicas(Map.of(1, 12L, 2, 12L, 3, 12L));
        Await.until(
                DONE_WITHIN,
                () -> "the end of " + throttles(),
                () -> throttles().isEmpty());
        fourth.stop();
        awaitBrokers(3);
        assertThat(run(0, "balance")).contains("Nothing to do");
    }

    private void assertOperatorsThrottleIsKept() {
        var change =
                new AlterConfigOp(new ConfigEntry("leader.replication.throttled.rate", "7"), AlterConfigOp.OpType.SET);
        Clients.ask(() -> admin.incrementalAlterConfigs(
                        Map.of(new ConfigResource(ConfigResource.Type.BROKER, "1"), List.of(change)))
                .all());
        Await.until(
                DONE_WITHIN, () -> "the operator's throttle", () -> !throttles().isEmpty());
        run(0, "balance", "--apply");
        assertThat(run(1, "balance", "--apply", FAST)).contains("broker 1 has a throttle already");
    }

    private List<String> command(String... words) {
        List<String> arguments = new ArrayList<>(List.of(words));
        arguments.addAll(List.of("--keep-free=0", "--bootstrap-server", cluster.bootstrap()));
        return Founding.BY_OTTLA.command(arguments);
    }

    private String run(int exitCode, String... words) {
        ToolResult result = ToolProcess.run(command(words), null, DONE_WITHIN);
        assertThat(result.exitCode()).as(result.toString()).isEqualTo(exitCode);
        return result.toString();
    }

    private Collection<Node> brokers() {
        return Clients.ask(() -> admin.describeCluster().nodes());
    }

    private void awaitBrokers(int count) {
        Await.until(DONE_WITHIN, () -> count + " brokers", () -> brokers().size() == count);
    }

    private void awaitReplicas(Map<Integer, Long> counts) {
        Await.until(
                DONE_WITHIN,
                () -> counts + " instead of " + replicas(),
                () -> replicas().equals(counts));
    }

    private Map<Integer, Long> replicas() {
        List<String> topics = List.of(TOPIC, GROUP, "__consumer_offsets", "__transaction_state");
        return Clients.ask(() -> admin.describeTopics(topics).allTopicNames()).values().stream()
                .flatMap(topic -> topic.partitions().stream())
                .flatMap(partition -> partition.replicas().stream())
                .collect(Collectors.groupingBy(Node::id, Collectors.counting()));
    }

    private List<ConfigEntry> throttles() {
        List<ConfigResource> resources = new ArrayList<>(List.of(new ConfigResource(ConfigResource.Type.TOPIC, TOPIC)));
        brokers().forEach(node -> resources.add(new ConfigResource(ConfigResource.Type.BROKER, node.idString())));
        return Clients.ask(() -> admin.describeConfigs(resources).all()).values().stream()
                .flatMap(config -> config.entries().stream())
                .filter(entry -> entry.name().contains(".throttled.") && !entry.isDefault())
                .toList();
    }
}
