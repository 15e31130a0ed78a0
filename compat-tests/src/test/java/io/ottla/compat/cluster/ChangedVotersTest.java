package io.ottla.compat.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.tool.ReferenceTool;
import io.ottla.compat.tool.ToolResult;
import io.ottla.testkit.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.QuorumInfo.ReplicaState;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Kafka's tool adds controllers to the voters. Three times, it removes the voter that leads. Topics can be created
 * after every step, and no topic is lost. In some runs, the quorum has controllers of both Ottla and Kafka.
 */
@Tag("long")
class ChangedVotersTest {
    private static final Duration CHANGED_WITHIN = Duration.ofMinutes(3);

    @TempDir
    private Path folder;

    private final List<String> topics = new ArrayList<>();

    /** The kind of nodes 1 and 2, and the kind of node 3. */
    static Stream<Arguments> pairs() {
        return JoinedBrokerTest.pairs();
    }

    @ParameterizedTest
    @MethodSource("pairs")
    void eachControllerIsAddedAndRemoved(TargetKind first, TargetKind third) throws IOException {
        try (ProcessCluster cluster = Clusters.growing(folder, first, 3).start()) {
            createTopics(cluster);
            for (TargetKind kind : List.of(first, third)) {
                Target joined = cluster.join(kind);
                add(cluster, joined);
            }
            Target one = removeLeader(cluster);
            Target two = removeLeader(cluster);
            add(cluster, one);
            add(cluster, two);
            Target three = removeLeader(cluster);
            add(cluster, three);
            assertThat(cluster.nodes()).containsExactlyInAnyOrder(one, two, three);
            for (Target node : cluster.nodes()) {
                ToldToClients.awaitEqual(cluster.nodes().getFirst(), node, topics);
            }
            assertThat(KafkaErrors.in(cluster.nodes())).isEmpty();
        }
    }

    private void add(ProcessCluster cluster, Target node) {
        int id = cluster.nodes().indexOf(node) + 1;
        Await.until(
                CHANGED_WITHIN,
                () -> "node " + id + " among the observers of " + quorum(cluster),
                () -> quorum(cluster).observers().stream().anyMatch(observer -> observer.replicaId() == id));
        change(
                cluster,
                voters -> voters.containsKey(id),
                "--command-config",
                node.settings().formatFile().toString(),
                "add-controller");
        createTopics(cluster);
    }

    private Target removeLeader(ProcessCluster cluster) {
        int id = quorum(cluster).leaderId();
        String directory = voters(cluster).get(id);
        change(
                cluster,
                voters -> !voters.containsKey(id),
                "remove-controller",
                "--controller-id",
                Integer.toString(id),
                "--controller-directory-id",
                directory);
        createTopics(cluster);
        return cluster.nodes().get(id - 1);
    }

    /**
     * Runs the tool until the voters are as expected. The first try may be refused, for example while an earlier change
     * is under way.
     */
    private static void change(ProcessCluster cluster, Predicate<Map<Integer, String>> expected, String... arguments) {
        List<String> all = new ArrayList<>(List.of("--bootstrap-server", cluster.bootstrap()));
        all.addAll(List.of(arguments));
        AtomicReference<ToolResult> last = new AtomicReference<>();
        Await.until(CHANGED_WITHIN, () -> all + ": " + last.get(), () -> {
            last.set(ReferenceTool.run("org.apache.kafka.tools.MetadataQuorumCommand", all));
            return expected.test(voters(cluster));
        });
    }

    /** Creates a topic through each node, whether it is a voter or not. */
    private void createTopics(ProcessCluster cluster) {
        for (Target node : cluster.nodes()) {
            String topic = "topic-" + topics.size();
            Clients.createTopic(node, topic, 1, Map.of());
            topics.add(topic);
        }
    }

    /** The id of each voter's folder, by node id. */
    private static Map<Integer, String> voters(ProcessCluster cluster) {
        return quorum(cluster).voters().stream()
                .collect(Collectors.toMap(
                        ReplicaState::replicaId,
                        voter -> voter.replicaDirectoryId().toString()));
    }

    private static QuorumInfo quorum(ProcessCluster cluster) {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()))) {
            return Clients.ask(() -> admin.describeMetadataQuorum().quorumInfo());
        }
    }
}
