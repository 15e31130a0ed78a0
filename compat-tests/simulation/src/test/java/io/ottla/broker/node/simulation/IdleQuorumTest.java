package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class IdleQuorumTest {
    @Test
    void aFetchTimeoutBelowTheUsualWaitForRecordsCausesNoElection() {
        var plan = new ClusterPlan(Pace.HURRIED, 3, 2, Set.of());
        try (SimulatedCluster cluster = new SimulatedCluster(plan, new SplittableRandom(1))) {
            cluster.start();
            int epoch = cluster.metadata().image().applied().epoch();

            cluster.run(3_000);

            assertThat(cluster.metadata().image().applied().epoch()).isEqualTo(epoch);
        }
    }
}
