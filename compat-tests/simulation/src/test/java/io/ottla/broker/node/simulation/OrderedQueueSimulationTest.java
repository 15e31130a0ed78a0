package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Guarantee;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.Test;

/** Runs a share group that keeps each key's order through a storm of faults. {@link KeyHistory} has the added checks. */
@Guarantee("order-by-key")
class OrderedQueueSimulationTest {
    /** About every other seed lets records pass a backlog. */
    private static final int SEEDS_WITH_BACKLOG = 30;

    @Test
    @Seeded(value = 6, fullMax = 1)
    void eachKeyKeepsItsOrder(Seeds seeds) {
        LongAdder passers = new LongAdder();
        long followers = seeds.sum(seed -> {
            KeyHistory.Counts counts = ShareGroupSimulationTest.run(new SplittableRandom(seed), true);
            passers.add(counts.passers());
            return counts.followers();
        });
        if (seeds.areMany()) {
            assertThat(followers).as("records that waited for another").isGreaterThan(10L * seeds.count());
        }
        if (seeds.count() >= SEEDS_WITH_BACKLOG) {
            assertThat(passers.sum()).as("records that passed a backlog").isGreaterThan(seeds.count());
        }
    }
}
