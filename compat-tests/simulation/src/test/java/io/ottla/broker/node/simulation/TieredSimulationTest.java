package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.tier.ClusterClaim;
import io.ottla.testkit.Guarantee;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs a tiered topic through a storm of faults, in the cluster and in its store. Each run has six checks:
 *
 * <ol>
 *   <li>{@link TieredHistory}: each committed record is on all in-sync replicas, or in the bucket.
 *   <li>{@link TieredQuestion}: consumers and ListOffsets get what a log without tiering would give.
 *   <li>{@link UntieredLog}: a replica that skips uploaded records has their epochs and producers.
 *   <li>{@link AllowedStarts}: the log's start moves only for a reason.
 *   <li>{@link TieredRest}: at rest, no orphan is left, and disks and caches are within their limits.
 *   <li>{@link TieredRestore}: a restore from any moment gives a prefix of each log.
 * </ol>
 */
class TieredSimulationTest {
    private static final int CALM_STEPS_MAX = 80;
    private static final int STORM_STEPS = 350;

    @Test
    @Seeded(12)
    @Guarantee("tiered-records")
    void tieredRecordsSurviveAllFaults(Seeds seeds) {
        seeds.forEach(TieredSimulationTest::run);
    }

    @Test
    @Tag("long")
    void aSeedRepeatsItsRun() {
        assertThat(run(1)).isEqualTo(run(1));
    }

    /** Returns a number that depends on the whole course of the run. */
    static long run(long seed) {
        RandomGenerator random = new SplittableRandom(seed);
        TieredRestore restore;
        try (TieredCluster tiered = new TieredCluster(TieredPlan.random(random), random)) {
            tiered.cluster.start();
            tiered.awaitTopic();
            tiered.await(
                    "the store is claimed",
                    () -> ClusterClaim.isIn(tiered.cluster.metadata().image()));
            steps(tiered, random.nextInt(CALM_STEPS_MAX), () -> {});
            TieredFaults faults = new TieredFaults(tiered);
            int stepsToCopy = random.nextInt(STORM_STEPS);
            steps(tiered, stepsToCopy, faults::strike);
            restore = new TieredRestore(tiered);
            steps(tiered, STORM_STEPS - stepsToCopy, faults::strike);
            faults.heal();
            tiered.checkService();
            new TieredRest(tiered, tiered.cluster).check();
        }
        restore.check();
        return random.nextLong();
    }

    private static void steps(TieredCluster tiered, int count, Runnable fault) {
        for (int step = 0; step < count; step++) {
            fault.run();
            tiered.step();
        }
    }
}
