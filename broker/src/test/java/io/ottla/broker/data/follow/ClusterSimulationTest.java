package io.ottla.broker.data.follow;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import org.junit.jupiter.api.Test;

/**
 * Runs a {@link SimulatedCluster} of brokers many times, with random faults.
 */
class ClusterSimulationTest {
    private static final int STEPS = 300;

    @Test
    @Seeded(1_000)
    void acknowledgedRecordsSurviveAllFaults(Seeds seeds) {
        seeds.forEach(seed -> {
            try (LoggedErrors errors = new LoggedErrors()) {
                run(seed, errors);
            }
        });
    }

    private static void run(long seed, LoggedErrors errors) {
        SimulatedCluster cluster = new SimulatedCluster(seed);
        ClusterFaults faults = new ClusterFaults(cluster);
        for (int step = 0; step < STEPS; step++) {
            faults.strike();
            cluster.step();
            assertThat(errors.seen()).as("errors in the log").isEmpty();
        }
        cluster.heal();
        assertThat(errors.seen()).as("errors in the log").isEmpty();
    }
}
