package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Guarantee;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs a share group in a {@link SimulatedCluster}, through a storm of faults. {@link QueueHistory} has the checks. */
class ShareGroupSimulationTest {
    private static final int STORM_STEPS = 500;

    @Test
    @Seeded(12)
    @Guarantee("queue-delivery")
    void eachRecordIsAcceptedOrBecomesADeadLetter(Seeds seeds) {
        seeds.forEach(seed -> run(new SplittableRandom(seed), false));
    }

    @Test
    @Tag("long")
    void aSeedRepeatsItsRun() {
        RandomGenerator first = new SplittableRandom(1);
        RandomGenerator second = new SplittableRandom(1);
        run(first, false);
        run(second, false);

        assertThat(first.nextLong()).isEqualTo(second.nextLong());
    }

    static KeyHistory.Counts run(RandomGenerator random, boolean keepsOrder) {
        try (SimulatedCluster cluster = new SimulatedCluster(ClusterPlan.random(Pace.HURRIED, random), random)) {
            if (keepsOrder) {
                cluster.clients().useKeys(cluster.anyOf(List.of(1, 3, 10, 10)));
            }
            cluster.found();
            SimulatedQueue queue = new SimulatedQueue(cluster, keepsOrder);
            ClusterFaults faults = new ClusterFaults(cluster, ClusterFaults.Severity.DISRUPTIVE);
            for (int step = 0; step < STORM_STEPS; step++) {
                faults.strike();
                queue.step();
                cluster.step();
            }
            new Healing(cluster).run();
            return queue.drainAndCheck();
        }
    }
}
