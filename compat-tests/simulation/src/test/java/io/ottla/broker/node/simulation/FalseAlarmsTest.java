package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.image.PartitionRegistration;
import io.ottla.testkit.Guarantee;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A sound cluster meets disturbances in which no node can do better than another. */
@Tag("long")
@Guarantee("false-alarms")
class FalseAlarmsTest {
    private static SimulatedCluster founded(long seed) {
        SimulatedCluster cluster = new SimulatedCluster(
                new ClusterPlan(Pace.USUAL, 3, 2, Set.of(ClusterPlan.Trait.COORDINATORS)), new SplittableRandom(seed));
        cluster.found();
        cluster.run(2_000);
        return cluster;
    }

    @Test
    @Seeded(48)
    void allLeadersStayWithEnoughReplicas(Seeds seeds) {
        seeds.forEach(seed -> {
            try (SimulatedCluster cluster = founded(seed)) {
                FalseAlarms.Kind[] kinds = FalseAlarms.Kind.values();
                new FalseAlarms(cluster)
                        .cause(kinds[Math.floorMod(seed, kinds.length)], cluster.anyOf(cluster.brokers()));
                new Healing(cluster).run();
            }
        });
    }

    @Test
    void allClientsGoOnWhileTheQuorumIsDownForMinutes() {
        try (SimulatedCluster cluster = founded(1)) {
            FalseAlarms alarms = new FalseAlarms(cluster);
            List<PartitionRegistration> before = alarms.partitions();

            alarms.cutQuorum();
            for (int round = 0; round < 12; round++) {
                BooleanSupplier progress = cluster.clients().progress(SimulatedClient.class);
                cluster.run(10_000);
                assertThat(progress.getAsBoolean()).isTrue();
            }
            cluster.network().mend();
            cluster.run(15_000);

            assertThat(alarms.partitions()).isEqualTo(before);
            new Healing(cluster).run();
        }
    }
}
