package io.ottla.broker.coordinator.group.classic;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import org.junit.jupiter.api.Test;

/**
 * Runs many seeds of {@link ClassicGroupSimulation}.
 */
class ClassicGroupSimulationTest {

    @Test
    @Seeded(2_000)
    void clientsAgreeAfterAnyFaults(Seeds seeds) {
        long generations = seeds.sum(ClassicGroupSimulationTest::run);
        if (seeds.areMany()) {
            // With fewer generations, the faults would hardly disturb any rebalance.
            assertThat(generations / seeds.count())
                    .as("average number of generations for each seed")
                    .isGreaterThan(3);
        }
    }

    private static long run(long seed) {
        ClassicGroupSimulation simulation = new ClassicGroupSimulation(seed);
        simulation.run();
        return simulation.storedGenerations();
    }
}
