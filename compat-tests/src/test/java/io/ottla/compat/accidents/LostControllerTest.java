package io.ottla.compat.accidents;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.Quorum;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.tool.ToolResult;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.QuorumInfo.ReplicaState;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Node 3, a broker and controller, is gone for good. The operator starts node 4, and follows the advice of {@code ottla
 * status} and docs/cluster.md#add-or-remove-a-controller.
 */
@Tag("long")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class LostControllerTest {
    private static final Patience PATIENCE = new Patience(Duration.ofMinutes(2));

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @AutoClose
    private ProcessCluster cluster;

    @AutoClose
    private Admin admin;

    private Terminal terminal;

    @BeforeEach
    void foundWithThreeVoters() throws InterruptedException {
        cluster = ProcessCluster.in(folder)
                .controllers(4)
                .quorum(Quorum.STANDALONE)
                .replicated()
                .start();
        admin = cluster.admin();
        terminal = new Terminal(
                folder, cluster.node(1).bootstrap() + "," + cluster.node(2).bootstrap());
        addController(2);
        addController(3);
        createTopic("before", 3);
    }

    @Test
    void theAdviceRestoresAClusterThatSurvivesTheNextLoss() throws InterruptedException {
        cluster.kill(List.of(3));
        cluster.join(TargetKind.OTTLA);

        String drain = awaitAdvice("replace controller 3 (docs/cluster.md#add-or-remove-a-controller), and move its");
        addController(4);
        removeController(3);
        run(drain);
        run(awaitAdvice("is gone for good, remove it:"));

        PATIENCE.await("all is well", () -> terminal.status().isAllWell());
        assertThat(quorum().voters()).extracting(ReplicaState::replicaId).containsExactlyInAnyOrder(1, 2, 4);
        cluster.kill(List.of(1));
        createTopic("after", 2);
    }

    /** Waits until {@code status} gives this advice about the lost node, and returns the advice's command. */
    private String awaitAdvice(String advice) throws InterruptedException {
        PATIENCE.await("the advice to " + advice, () -> terminal.status().text().contains(advice));
        return terminal.status().finding("broker-down").orElseThrow().command().orElseThrow();
    }

    private void addController(int id) throws InterruptedException {
        PATIENCE.await(
                "node " + id + " to follow the quorum",
                () -> quorum().observers().stream().anyMatch(observer -> observer.replicaId() == id));
        Path settings = cluster.node(id).settings().formatFile();
        runAtCluster("kafka-metadata-quorum", "--command-config '" + settings + "' add-controller");
    }

    private void removeController(int id) {
        ReplicaState voter = quorum().voters().stream()
                .filter(each -> each.replicaId() == id)
                .findFirst()
                .orElseThrow();
        runAtCluster(
                "kafka-metadata-quorum",
                "remove-controller --controller-id " + id + " --controller-directory-id=" + voter.replicaDirectoryId());
        run("ottla kafka-cluster unregister-controller --bootstrap-server " + terminal.bootstrap() + " --id " + id);
    }

    private void createTopic(String name, int replicas) throws InterruptedException {
        NewTopic topic = new NewTopic(name, 3, (short) replicas);
        PATIENCE.await(
                "the topic " + name,
                () -> admin.listTopics().names().get().contains(name)
                        || admin.createTopics(List.of(topic)).topicId(name).get() != null);
    }

    private QuorumInfo quorum() {
        return Clients.ask(() -> admin.describeMetadataQuorum().quorumInfo());
    }

    private void runAtCluster(String tool, String arguments) {
        run("ottla " + tool + " --bootstrap-server " + terminal.bootstrap() + " " + arguments);
    }

    private void run(String line) {
        ToolResult result = terminal.run(line);
        assertThat(result.exitCode()).as("%s: %s", line, result).isZero();
    }
}
