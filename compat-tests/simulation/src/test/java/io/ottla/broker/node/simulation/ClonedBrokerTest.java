package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.decide.RegisterBroker;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import io.ottla.wire.io.Uuid;
import java.util.List;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** A copy of a running broker asks for its id again and again, while the other nodes restart. */
class ClonedBrokerTest {
    private static final int RESTARTS = 3;
    private static final int RETRY_MAX_MS = 20;
    private static final int PATIENCE_MS = 30_000;

    @Test
    @Seeded(20)
    void theRunningProcessKeepsItsId(Seeds seeds) {
        seeds.forEach(seed -> {
            RandomGenerator random = new SplittableRandom(seed);
            try (SimulatedCluster cluster = new SimulatedCluster(ClusterPlan.random(Pace.USUAL, random), random)) {
                cluster.found();
                int id = activeController(cluster) % 3 + 1;
                BrokerRegistration original = cluster.metadata().image().nodes().broker(id);
                keepAsking(cluster, copyOf(original));

                boolean isWatched = true;
                for (int restart = 0; restart < RESTARTS && activeController(cluster) != id; restart++) {
                    int restarted = activeController(cluster);
                    restart(cluster, cluster.host(restarted));
                    // A controller that leads at once after its start cannot know that the original still runs.
                    isWatched &= activeController(cluster) != restarted;
                }

                BrokerRegistration last = cluster.metadata().image().nodes().broker(id);
                assertThat(last.incarnationId()).isEqualTo(original.incarnationId());
                if (isWatched) {
                    assertThat(last.epoch()).isEqualTo(original.epoch());
                }
            }
        });
    }

    private static int activeController(SimulatedCluster cluster) {
        cluster.runUntil(
                "a controller is active",
                PATIENCE_MS,
                () -> cluster.operator().activeController().isPresent());
        return cluster.operator().activeController().orElseThrow().id;
    }

    private static void restart(SimulatedCluster cluster, SimulatedHost host) {
        host.kill();
        cluster.run(cluster.random().nextInt(2_000));
        host.start();
        cluster.runUntil(
                "all nodes serve", PATIENCE_MS, () -> cluster.running().stream().allMatch(SimulatedProcess::isServing));
    }

    /** The copy has the original's folders, and even its addresses. */
    private static RegisterBroker copyOf(BrokerRegistration original) {
        return new RegisterBroker(
                original.id(),
                ClusterPlan.CLUSTER_ID,
                new Uuid(9, 9),
                List.copyOf(original.listeners().values()),
                new TreeMap<>(original.features()),
                original.rack(),
                original.directories(),
                OptionalLong.empty());
    }

    private static void keepAsking(SimulatedCluster cluster, RegisterBroker copy) {
        cluster.operator().submit(copy);
        cluster.network().later(1 + cluster.random().nextInt(RETRY_MAX_MS), () -> keepAsking(cluster, copy));
    }
}
