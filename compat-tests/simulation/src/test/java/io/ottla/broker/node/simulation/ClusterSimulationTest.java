package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Guarantee;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** Runs a {@link SimulatedCluster} many times. Odd seeds bring a storm of faults, and even seeds one accident. */
class ClusterSimulationTest {
    private static final int STORM_STEPS = 400;

    /** The faults of these runs may destroy all copies of a record. Those of the others leave one. */
    private static final int LOSSY_ONE_IN = 3;

    /** Of the runs that lose no record, these do not compact the logs of transactions and coordinators. */
    private static final int WHOLE_TRANSACTIONS_ONE_IN = 4;

    @Test
    @Seeded(250)
    @Guarantee({"same-records", "durability", "atomic-transactions"})
    void acknowledgedRecordsSurviveAllFaults(Seeds seeds) {
        try (ExcuseTally tally = new ExcuseTally()) {
            seeds.forEach(seed -> run(seed, tally::add));
            if (seeds.areMany()) {
                assertThat(tally.unexcusedShare())
                        .as("the share of seeds without an excuse")
                        .isGreaterThanOrEqualTo(0.8);
            }
        }
    }

    @Test
    void aSeedRepeatsItsRun() {
        assertThat(run(1, excuses -> {})).isEqualTo(run(1, excuses -> {}));
    }

    /** Returns a number that depends on the whole course of the run. */
    static long run(long seed, Consumer<Excuses> whenPassed) {
        RandomGenerator random = new SplittableRandom(seed);
        Pace pace = seed % 2 == 0 ? Pace.USUAL : Pace.HURRIED;
        try (SimulatedCluster cluster = new SimulatedCluster(ClusterPlan.random(pace, random), random)) {
            if (seed % LOSSY_ONE_IN == 0) {
                cluster.excuses().allowLosses();
            } else {
                cluster.excuses().spareLastCopies();
                if (cluster.plan().comparesLogs() && random.nextInt(WHOLE_TRANSACTIONS_ONE_IN) > 0) {
                    cluster.compactTransactions();
                }
            }
            cluster.found();
            cluster.elections().enforce();
            switch (pace) {
                case USUAL -> new Accidents(cluster).causeAny();
                case HURRIED -> storm(cluster);
            }
            new Healing(cluster).run();
            whenPassed.accept(cluster.excuses());
            return random.nextLong();
        }
    }

    private static void storm(SimulatedCluster cluster) {
        ClusterFaults faults = new ClusterFaults(cluster, ClusterFaults.Severity.DESTRUCTIVE);
        for (int step = 0; step < STORM_STEPS; step++) {
            faults.strike();
            cluster.elections().noteFault();
            cluster.step();
        }
    }
}
