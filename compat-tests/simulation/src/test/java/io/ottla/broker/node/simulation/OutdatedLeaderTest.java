package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OutdatedLeaderTest {
    private static final int STARTED_MS = 500;
    private static final int ELECTED_MS = 100;
    private static final int LATE_MS = 3_000;

    @Test
    void followersMayWaitWhileTheLeaderLacksMetadata() {
        try (SimulatedCluster cluster =
                new SimulatedCluster(new ClusterPlan(Pace.HURRIED, 3, 2, Set.of()), new SplittableRandom(1))) {
            cluster.found();
            List<PartitionId> partitions = cluster.metadata().partitions();
            int first = cluster.operator().activeController().orElseThrow().id;
            partitions.forEach(id -> cluster.operator().prefer(id, first));
            cluster.run(STARTED_MS);

            int active = cluster.operator().activeController().orElseThrow().id;
            int next = IntStream.of(1, 2, 3)
                    .filter(id -> id != first && id != active)
                    .findFirst()
                    .orElseThrow();
            cluster.running(next).orElseThrow().threads().slowMetadata(LATE_MS);
            partitions.forEach(id -> cluster.operator().prefer(id, next));
            cluster.run(ELECTED_MS);
            assertThat(partitions).allMatch(id -> cluster.metadata().leads(next, id));

            // Waiting requests may take all its memory. Its followers then report it, and it loses the lead again.
            cluster.run(LATE_MS - ELECTED_MS);
            new Healing(cluster).run();
        }
    }
}
