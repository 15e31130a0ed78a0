package io.ottla.broker.node.simulation;

import io.ottla.testkit.Guarantee;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** A node starts on files from before and after a compaction, and leads. All replicas must end with the right keys. */
class MixedFilesTest {
    @Test
    @Seeded(value = 40, fullMax = 3)
    @Guarantee("deleted-keys")
    void noOldSegmentComesBack(Seeds seeds) {
        seeds.forEach(seed -> {
            RandomGenerator random = new SplittableRandom(seed);
            try (SimulatedCluster cluster = new SimulatedCluster(ClusterPlan.random(Pace.USUAL, random), random)) {
                cluster.excuses().spareLastCopies();
                cluster.found();
                new Accidents(cluster).cause(Accidents.Kind.FILES_MIXED);
                new Healing(cluster).run();
            }
        });
    }
}
