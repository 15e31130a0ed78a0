package io.ottla.compat.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Networks;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.testkit.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.errors.TopicExistsException;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The active controller of three nodes is cut off from the other two, but not from its clients. It must not confirm any
 * change while it is cut off. The other two nodes elect a new controller. {@code -Dquorum.cuts=20} does this 20 times.
 */
class CutOffControllerTest {
    private static final int CUTS = Integer.getInteger("quorum.cuts", 1);
    private static final Duration AGREED_WITHIN = Duration.ofMinutes(2);

    @TempDir
    private Path folder;

    @ParameterizedTest
    @MethodSource("io.ottla.compat.OwnTarget#kinds")
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void aCutOffControllerConfirmsNoTopic(TargetKind kind, TestReporter reporter) throws InterruptedException {
        assumeTrue(Networks.arePermitted(), "needs ip, nft, and the right to make network namespaces");
        try (ProcessCluster cluster =
                Clusters.ofThree(folder).kind(kind).networks(Networks.of(3)).start()) {
            for (int cut = 0; cut < CUTS; cut++) {
                cutOff(cluster, cluster.networks(), cut, reporter);
            }
        }
    }

    private static void cutOff(ProcessCluster cluster, Networks networks, int round, TestReporter reporter)
            throws InterruptedException {
        int leader = cluster.idOfActiveController();
        long sinceNanos = System.nanoTime();
        networks.cutOff(leader);
        String refused = "by-the-cut-off-" + round;
        boolean isDone = create(cluster.node(leader), refused);
        assertThat(isDone).as("the cut-off controller has created " + refused).isFalse();
        String created = "by-the-others-" + round;
        Target other = cluster.node(leader % 3 + 1);
        Await.until(AGREED_WITHIN, () -> "the others to create " + created, () -> create(other, created));
        reporter.publishEntry(
                "cut " + round,
                "others create a topic after "
                        + Duration.ofNanos(System.nanoTime() - sinceNanos).toMillis() + " ms");
        networks.heal(leader);
        for (Target node : cluster.nodes()) {
            Await.until(
                    AGREED_WITHIN,
                    () -> node.bootstrap() + " to know " + created,
                    () -> topics(node).contains(created));
        }
    }

    /**
     * Creates the topic through this node alone, and gives up after a few seconds. Returns true if the node confirms
     * the topic, or says that the topic exists. An earlier attempt may have created it.
     */
    private static boolean create(Target node, String topic) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", node.bootstrap(), "default.api.timeout.ms", 6_000, "request.timeout.ms", 5_000);
        try (Admin admin = Admin.create(settings)) {
            admin.createTopics(List.of(new NewTopic(topic, Optional.of(1), Optional.empty())))
                    .all()
                    .get();
            return true;
        } catch (ExecutionException e) {
            return e.getCause() instanceof TopicExistsException;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private static Set<String> topics(Target node) {
        try (Admin admin = Clients.admin(node)) {
            return Clients.ask(() -> admin.listTopics().names());
        }
    }
}
