package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs a share group in a {@link SimulatedCluster}, through a storm of faults. {@link QueueHistory} has the checks. */
class ShareGroupSimulationTest {
    private static final int STORM_STEPS = 500;

    @Test
    @Seeded(12)
    void eachRecordIsAcceptedOrBecomesADeadLetter(Seeds seeds) {
        seeds.forEach(ShareGroupSimulationTest::run);
    }

    @Test
    @Tag("long")
    void aSeedRepeatsItsRun() {
        assertThat(run(1)).isEqualTo(run(1));
    }

    /** Returns a number that depends on the whole course of the run. */
    private static long run(long seed) {
        RandomGenerator random = new SplittableRandom(seed);
        try (SimulatedCluster cluster = new SimulatedCluster(ClusterPlan.random(Pace.HURRIED, random), random)) {
            cluster.found();
            SimulatedQueue queue = new SimulatedQueue(cluster);
            ClusterFaults faults = new ClusterFaults(cluster, ClusterFaults.Severity.DISRUPTIVE);
            for (int step = 0; step < STORM_STEPS; step++) {
                faults.strike();
                queue.step();
                cluster.step();
            }
            new Healing(cluster).run();
            queue.drainAndCheck();
            return random.nextLong();
        }
    }
}
