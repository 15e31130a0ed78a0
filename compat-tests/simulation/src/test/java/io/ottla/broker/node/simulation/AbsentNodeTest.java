package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** All nodes are killed together, and node 3 is late or stays away. */
@Tag("full")
class AbsentNodeTest {
    private static SimulatedCluster restartedWithoutNode3(int nodes, int minInSync) {
        SimulatedCluster cluster =
                new SimulatedCluster(new ClusterPlan(Pace.USUAL, nodes, minInSync, Set.of()), new SplittableRandom(1));
        cluster.found();
        cluster.metadata().partitions().forEach(id -> cluster.operator().reassign(id, List.of(3, 1, nodes - 1)));
        cluster.run(6_000);
        cluster.hosts().forEach(SimulatedHost::kill);
        cluster.hosts().stream().filter(host -> host.id != 3).forEach(SimulatedHost::start);
        return cluster;
    }

    private static boolean doOthersLead(SimulatedCluster cluster) {
        var counts = cluster.metadata().image().topics().counts();
        return counts.leaderless() == 0 && counts.ledBy(3) == 0;
    }

    @ParameterizedTest
    @CsvSource({"3, 1", "5, 2"})
    void theWaitForItsLogsOverlapsWithItsSession(int nodes, int minInSync) {
        try (SimulatedCluster cluster = restartedWithoutNode3(nodes, minInSync)) {
            cluster.run(10_000);
            assertThat(doOthersLead(cluster)).isFalse();
            cluster.runUntil("new leaders", 7_000, () -> doOthersLead(cluster));
        }
    }

    /** It registers only when its logs are open. */
    @Test
    void aNodeThatOpensItsLogsIsAwaitedLonger() {
        try (SimulatedCluster cluster = restartedWithoutNode3(3, 2)) {
            cluster.host(3).start();
            cluster.run(500);
            cluster.running(3).orElseThrow().threads().slowDisk(60_000);

            cluster.run(28_000);
            assertThat(doOthersLead(cluster)).isFalse();
            cluster.runUntil("new leaders", 9_000, () -> doOthersLead(cluster));
        }
    }
}
