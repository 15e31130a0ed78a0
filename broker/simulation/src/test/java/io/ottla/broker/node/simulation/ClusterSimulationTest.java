package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** Runs a {@link SimulatedCluster} many times. Odd seeds bring a storm of faults, and even seeds one accident. */
class ClusterSimulationTest {
    private static final int STORM_STEPS = 400;

    @Test
    @Seeded(250)
    void acknowledgedRecordsSurviveAllFaults(Seeds seeds) {
        seeds.forEach(ClusterSimulationTest::run);
    }

    @Test
    void aSeedRepeatsItsRun() {
        assertThat(run(1)).isEqualTo(run(1));
    }

    /** Returns a number that depends on the whole course of the run. */
    static long run(long seed) {
        RandomGenerator random = new SplittableRandom(seed);
        Pace pace = seed % 2 == 0 ? Pace.USUAL : Pace.HURRIED;
        try (SimulatedCluster cluster = new SimulatedCluster(ClusterPlan.random(pace, random), random)) {
            cluster.found();
            switch (pace) {
                case USUAL -> new Accidents(cluster).causeAny();
                case HURRIED -> storm(cluster);
            }
            new Healing(cluster).run();
            return random.nextLong();
        }
    }

    private static void storm(SimulatedCluster cluster) {
        ClusterFaults faults = new ClusterFaults(cluster, ClusterFaults.Severity.DESTRUCTIVE);
        for (int step = 0; step < STORM_STEPS; step++) {
            faults.strike();
            cluster.step();
        }
    }
}
