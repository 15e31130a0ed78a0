package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.decide.partition.ElectLeaders;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A reassignment removes a leader whose keeper is busy, and the next one adds it again in the same leader epoch. */
@Tag("full")
class ReturningLeaderTest {
    /** The old log's last fetch waits at a blocked port, and arrives in a quarter of the runs. */
    @Test
    @Seeded(12)
    void aLateFetchDoesNotBringTheNewLogInSync(Seeds seeds) {
        seeds.forEach(seed -> {
            try (ScriptedPartition partition = new ScriptedPartition(seed)) {
                leaveAndReturn(partition, partition.cluster);
            }
        });
    }

    private static void leaveAndReturn(ScriptedPartition partition, SimulatedCluster cluster) {
        partition.fill(6);
        List<Long> committed = partition.offsets(2);
        DiskSpeed speed = partition.node(1).threads().speed;
        cluster.plan().logDirs().forEach(dir -> speed.set(dir, 100));
        cluster.operator().createTopic("busy", 2, 3, Map.of());
        cluster.run(100);
        cluster.network().block(1, 2);

        cluster.operator().reassign(partition.id(), List.of(2, 3));
        partition.await("the old log is gone", () -> partition.node(1).partition(partition.id()) == null);
        speed.heal();
        cluster.operator().reassign(partition.id(), ScriptedPartition.ALL);
        partition.await("the new log is open", () -> partition.node(1).partition(partition.id()) != null);
        cluster.network().mend();
        cluster.network().block(1, 2);
        cluster.run(200);
        cluster.operator().elect(ElectLeaders.Kind.PREFERRED, partition.id());
        cluster.run(200);

        cluster.network().mend();
        partition.awaitSound();
        assertThat(ScriptedPartition.ALL)
                .allSatisfy(
                        node -> assertThat(partition.offsets(node)).hasSize(6).isEqualTo(committed));
    }
}
