package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Guarantee;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whole nodes with the usual timeouts stand still. */
@Tag("full")
@Guarantee("silent-node")
class SilentNodeTest {
    private static SimulatedCluster founded() {
        SimulatedCluster cluster =
                new SimulatedCluster(new ClusterPlan(Pace.USUAL, 3, 2, Set.of()), new SplittableRandom(1));
        cluster.found();
        cluster.run(1_000);
        return cluster;
    }

    private static boolean isActive(SimulatedCluster cluster, int id) {
        return cluster.metadata().image().nodes().isActive(id);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSilentNodeIsFencedAfterThreeSecondsAndReturns(boolean isController) {
        try (SimulatedCluster cluster = founded()) {
            int controller = cluster.operator().activeController().orElseThrow().id;
            int silent = isController ? controller : 1 + controller % 3;

            cluster.running(silent).orElseThrow().pause(5_000);

            cluster.run(2_000);
            assertThat(isActive(cluster, silent)).isTrue();
            cluster.runUntil("the fence", 1_500, () -> !isActive(cluster, silent));
            cluster.runUntil("the return", 6_000, () -> isActive(cluster, silent));
        }
    }

    /** As in one JVM, whose debugger stops at a breakpoint again and again. */
    @Test
    void nodesThatStandStillTogetherAreNotFenced() {
        try (SimulatedCluster cluster = founded()) {
            var before = cluster.metadata().image().topics();

            for (int stop = 0; stop < 10; stop++) {
                cluster.running().forEach(node -> node.pause(10_000));
                cluster.run(10_020);
            }
            cluster.run(4_000);

            assertThat(cluster.metadata().image().topics()).isEqualTo(before);
        }
    }
}
