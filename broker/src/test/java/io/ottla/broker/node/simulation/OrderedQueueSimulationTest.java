package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Runs a share group that keeps each key's order through a storm of faults. {@link KeyHistory} has the added checks. */
class OrderedQueueSimulationTest {
    @Test
    @Seeded(6)
    void eachKeyKeepsItsOrder(Seeds seeds) {
        long followers = seeds.sum(seed -> ShareGroupSimulationTest.run(new SplittableRandom(seed), true));
        if (seeds.areMany()) {
            assertThat(followers).as("records that waited for another").isGreaterThan(10L * seeds.count());
        }
    }
}
