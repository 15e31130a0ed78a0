package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** With {@code flush.messages=1}, a committed record survives a power failure of the whole cluster. */
@Tag("full")
class FlushedReplicasTest {
    @Test
    @Seeded(3)
    void aPowerFailureOfAllNodesLosesNoCommittedRecord(Seeds seeds) {
        seeds.forEach(seed -> {
            ClusterPlan plan = new ClusterPlan(Pace.USUAL, 3, 2, Set.of(ClusterPlan.Trait.FLUSHES));
            try (SimulatedCluster cluster = new SimulatedCluster(plan, new SplittableRandom(seed))) {
                cluster.found();
                cluster.runUntil("the first writes", 10_000, cluster.clients().progress(SimulatedWriter.class));
                cluster.run(cluster.random().nextInt(500));
                List<Long> committed = ends(cluster);

                cluster.hosts().forEach(SimulatedHost::losePower);

                assertThat(committed).anyMatch(end -> end > 0);
                // The history forgets the records that no disk has any more.
                assertThat(ends(cluster)).isEqualTo(committed);
                new Healing(cluster).run();
            }
        });
    }

    private static List<Long> ends(SimulatedCluster cluster) {
        return cluster.checks().all().stream().map(CommittedRecords::end).toList();
    }
}
