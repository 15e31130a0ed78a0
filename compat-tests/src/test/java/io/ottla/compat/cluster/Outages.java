package io.ottla.compat.cluster;

import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.Target;
import io.ottla.testkit.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.junit.jupiter.api.TestReporter;

/**
 * Takes nodes of a cluster out of service, one at a time. {@code -Dcluster.kills=30} asks for 30 outages. Another
 * {@code -Dottla.seed} leads to other nodes and faults.
 */
final class Outages {
    static final int COUNT = Integer.getInteger("cluster.kills", 1);

    private static final Duration FOUND_WITHIN = Duration.ofMinutes(2);

    /**
     * Longer than {@code broker.session.timeout.ms}. Other nodes take over, but the frozen node still considers itself
     * the leader.
     */
    private static final Duration FROZEN_FOR = Duration.ofSeconds(12);

    /** The topics whose partition leaders coordinate groups and transactions. */
    private static final List<String> COORDINATORS = List.of("__consumer_offsets", "__transaction_state");

    private final ProcessCluster cluster;
    private final TestReporter reporter;
    private final Random random = new Random(Long.getLong("ottla.seed", 1));

    Outages(ProcessCluster cluster, TestReporter reporter) {
        this.cluster = cluster;
        this.reporter = reporter;
    }

    /** For the random choices of a test, so that they follow from the same seed as the outages. */
    Random random() {
        return random;
    }

    /**
     * Kills, stops or freezes the active controller, a coordinator or any node.
     *
     * @return a task that starts the node again if it has ended
     */
    Runnable begin() throws IOException, InterruptedException {
        int role = random.nextInt(4);
        Target node = switch (role) {
            case 0 -> cluster.activeController();
            case 1, 2 -> leaderIn(COORDINATORS.get(role - 1));
            default -> cluster.nodes().get(random.nextInt(3));
        };
        int fault = random.nextInt(7);
        if (fault < 4) {
            reporter.publishEntry("killed", node.bootstrap());
            node.kill();
        } else if (fault < 6) {
            reporter.publishEntry("stopped", node.bootstrap());
            node.stop();
        } else {
            reporter.publishEntry("frozen", node.bootstrap());
            node.signal("STOP");
            Thread.sleep(FROZEN_FOR.toMillis());
            node.signal("CONT");
            return () -> {};
        }
        return node::start;
    }

    /** The leader of any partition of {@code topic}. */
    private Target leaderIn(String topic) {
        Target[] found = new Target[1];
        int any = random.nextInt(Integer.MAX_VALUE);
        try (Admin admin = cluster.admin()) {
            Await.until(FOUND_WITHIN, () -> "a leader in " + topic, () -> {
                try {
                    TopicDescription described = admin.describeTopics(List.of(topic))
                            .allTopicNames()
                            .get()
                            .get(topic);
                    Node leader = described
                            .partitions()
                            .get(any % described.partitions().size())
                            .leader();
                    found[0] = leader == null ? null : cluster.node(leader.id());
                } catch (ExecutionException | InterruptedException e) {
                    return false;
                }
                return found[0] != null;
            });
        }
        return found[0];
    }
}
