package io.ottla.broker.data.follow;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.image.TopicImage;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests a {@link SimulatedCluster} in which a new leader learns late that it leads. */
class OutdatedLeaderTest {
    /** With this seed, the cluster has three brokers. */
    private static final int SEED = 1;

    private static final String TOPIC = "one";
    private static final int STARTED_MS = 500;
    private static final int LATE_MS = 3_000;

    /**
     * Producers' requests wait until the leader gets the metadata. They take all its memory meanwhile, so the
     * followers' fetches wait too.
     */
    @Test
    void followersMayWaitWhileTheLeaderLacksMetadata() {
        SimulatedCluster cluster = new SimulatedCluster(SEED);
        run(cluster, STARTED_MS);
        TopicImage topic = topic(cluster);
        int next = cluster.brokers().stream()
                .filter(id -> topic.partitions().values().stream().allMatch(one -> one.leader() != id))
                .findFirst()
                .orElseThrow();
        List<Integer> replicas = new ArrayList<>(cluster.brokers());
        replicas.remove((Integer) next);
        replicas.addFirst(next);

        cluster.running(next).orElseThrow().slowMetadata(LATE_MS);
        topic.partitions().keySet().forEach(id -> cluster.controller().reassign(TOPIC, id, replicas));
        run(cluster, LATE_MS);

        assertThat(topic(cluster).partitions().values()).allMatch(one -> one.leader() == next);
        cluster.heal();
    }

    private static TopicImage topic(SimulatedCluster cluster) {
        return cluster.controller().image().topics().topic(TOPIC);
    }

    private static void run(SimulatedCluster cluster, int ms) {
        long endMs = cluster.network().nowMs() + ms;
        while (cluster.network().nowMs() < endMs) {
            cluster.step();
        }
    }
}
