package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.image.ClusterImage;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A storm of faults hits a cluster while it fills two new brokers. */
@Tag("long")
class SelfBalanceSimulationTest {
    @Test
    @Seeded(40)
    void noRecordIsLostAndTheClusterComesToRest(Seeds seeds) {
        var plan = new ClusterPlan(Pace.HURRIED, 3, 2, Set.of(), id -> "ottla.balance.bytes.per.second=200000");
        seeds.forEach(seed -> {
            try (SimulatedCluster cluster = new SimulatedCluster(plan, new SplittableRandom(seed))) {
                cluster.found();
                cluster.create("idle", 12);
                GrownCluster.awaitSettled(cluster);
                cluster.grow();
                cluster.grow();
                cluster.runUntil(
                        "filling begins",
                        20_000,
                        () -> !cluster.metadata().image().configs().ofBroker(1).isEmpty());
                ClusterFaults faults = new ClusterFaults(cluster, ClusterFaults.Severity.DISRUPTIVE);
                for (int step = 0; step < 300; step++) {
                    faults.strike();
                    cluster.step();
                }
                new Healing(cluster).run();
                GrownCluster.awaitSettled(cluster);
                cluster.run(1_000);
                ClusterImage rested = cluster.metadata().image();
                cluster.run(3_000);
                assertThat(cluster.metadata().image().topics()).isEqualTo(rested.topics());
                assertThat(rested.configs().toString()).doesNotContain("throttled");
            }
        });
    }
}
