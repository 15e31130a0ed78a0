package io.ottla.broker.node.simulation;

import io.ottla.testkit.Guarantee;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the {@link Shortages} alone. {@link ClusterSimulationTest} draws them among many other accidents. */
@Tag("long")
@Guarantee("shortages")
class ShortagesTest {
    @Test
    @Seeded(40)
    void eachReplicaReturnsAfterALackOfFiles(Seeds seeds) {
        seeds.forEach(seed -> run(Accidents.Kind.OUT_OF_FILES, seed));
    }

    @Test
    @Seeded(20)
    void slowReadersLeaveFilesForEverythingElse(Seeds seeds) {
        seeds.forEach(seed -> run(Accidents.Kind.SLOW_READERS, seed));
    }

    @Test
    @Seeded(20)
    void aFollowerGetsPastLeakedConnections(Seeds seeds) {
        seeds.forEach(seed -> run(Accidents.Kind.LEAKED_CONNECTIONS, seed));
    }

    private static void run(Accidents.Kind kind, long seed) {
        RandomGenerator random = new SplittableRandom(seed);
        try (SimulatedCluster cluster = new SimulatedCluster(ClusterPlan.random(Pace.USUAL, random), random)) {
            cluster.found();
            new Accidents(cluster).cause(kind);
            new Healing(cluster).run();
        }
    }
}
