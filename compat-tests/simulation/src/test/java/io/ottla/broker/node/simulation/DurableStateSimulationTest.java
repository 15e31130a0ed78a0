package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.controller.image.ConfigResource;
import io.ottla.testkit.Guarantee;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A share group's acknowledgements and the registry's schemas survive power failures of all nodes. The power fails right
 * after an answer.
 */
@Tag("long")
@Guarantee("durability")
class DurableStateSimulationTest {
    private static final String SETTING = "log.flush.interval.messages";
    private static final int PATIENCE_MS = 60_000;
    private static final int FAILURES = 2;

    @Test
    @Seeded(10)
    void anAcknowledgedRecordDoesNotComeAgain(Seeds seeds) {
        seeds.forEach(seed -> acknowledge(seed, true));
    }

    @Test
    void withoutFlushesOfItsStateAGroupGetsRecordsAgain() {
        assertThatThrownBy(() -> LongStream.rangeClosed(1, 10).forEach(seed -> acknowledge(seed, false)))
                .hasStackTraceContaining("comes again after its confirmation");
    }

    @Test
    @Seeded(10)
    void anotherRegistrysTopicKeepsItsSchemas(Seeds seeds) {
        seeds.forEach(seed -> {
            try (SimulatedCluster cluster = founded(seed)) {
                assertThat(keepsSchemas(withPlainTopic(cluster))).isTrue();
            }
        });
    }

    @Test
    void withoutTheWaitForTheDiskThatTopicLosesSchemas() {
        assertThat(LongStream.rangeClosed(1, 10).allMatch(seed -> {
                    try (SimulatedCluster cluster = founded(seed, ClusterPlan.Trait.NO_WAIT_FOR_DISK)) {
                        cluster.excuses().allow(Excuse.NEVER_FLUSHED);
                        return keepsSchemas(withPlainTopic(cluster));
                    }
                }))
                .isFalse();
    }

    @Test
    @Seeded(10)
    void theRegistrysOwnTopicIsFlushedEvenThen(Seeds seeds) {
        seeds.forEach(seed -> {
            try (SimulatedCluster cluster = founded(seed, ClusterPlan.Trait.NO_WAIT_FOR_DISK)) {
                // The plain topic is not flushed.
                cluster.excuses().allow(Excuse.NEVER_FLUSHED);
                assertThat(keepsSchemas(new SimulatedRegistry(cluster))).isTrue();
            }
        });
    }

    @Test
    @Seeded(10)
    void flushingEachRecordAlsoKeepsEarlierRecordsOfIdleLogs(Seeds seeds) {
        seeds.forEach(seed -> {
            try (SimulatedCluster cluster = founded(seed, ClusterPlan.Trait.NO_WAIT_FOR_DISK)) {
                SimulatedRegistry registry = withPlainTopic(cluster);
                registry.register(1, "earlier");
                makeDurable(cluster);
                cluster.run(100);

                cutPowerAndStart(cluster);

                assertThat(registry.subjects(1)).contains("earlier");
            }
        });
    }

    private static SimulatedCluster founded(long seed, ClusterPlan.Trait... traits) {
        var cluster =
                new SimulatedCluster(new ClusterPlan(Pace.HURRIED, 3, 2, Set.of(traits)), new SplittableRandom(seed));
        cluster.found();
        return cluster;
    }

    private static void makeDurable(SimulatedCluster cluster) {
        cluster.operator().configure(new ConfigResource(ConfigResource.Type.BROKER, ""), SETTING, "1");
        cluster.runUntil(
                "all nodes know the setting",
                PATIENCE_MS,
                () -> cluster.running().stream()
                        .allMatch(node -> node.image().configs().ofCluster().containsKey(SETTING)));
    }

    private static void cutPowerAndStart(SimulatedCluster cluster) {
        cluster.hosts().forEach(SimulatedHost::losePower);
        cluster.hosts().forEach(SimulatedHost::start);
    }

    /** {@link QueueHistory} has the checks. */
    private static void acknowledge(long seed, boolean flushesState) {
        try (SimulatedCluster cluster = founded(seed)) {
            SimulatedQueue queue = new SimulatedQueue(cluster, false);
            if (!flushesState) {
                cluster.operator().configure(SimulatedQueue.STATES, "ottla.acks.all.flush.enable", "false");
            }
            for (int failure = 0; failure < FAILURES; failure++) {
                int wanted = queue.finishedRecords() + cluster.random().nextInt(1, 100);
                cluster.runUntil("the workers have finished more records", PATIENCE_MS, () -> {
                    queue.step();
                    return queue.finishedRecords() >= wanted;
                });
                cutPowerAndStart(cluster);
                queue.joinAgain();
            }
            new Healing(cluster).run();
            queue.drainAndCheck();
        }
    }

    private static SimulatedRegistry withPlainTopic(SimulatedCluster cluster) {
        SimulatedRegistry registry = new SimulatedRegistry(cluster);
        registry.create(1, 3, Map.of("cleanup.policy", "compact"));
        return registry;
    }

    private static boolean keepsSchemas(SimulatedRegistry registry) {
        SimulatedCluster cluster = registry.cluster();
        List<String> subjects = new ArrayList<>();
        for (int failure = 0; failure < FAILURES; failure++) {
            for (int left = cluster.random().nextInt(1, 6); left > 0; left--) {
                subjects.add("subject-" + failure + "-" + left);
                registry.register(cluster.anyOf(cluster.brokers()), subjects.getLast());
            }
            cutPowerAndStart(cluster);
        }
        return subjects.stream().allMatch(registry.subjects(cluster.anyOf(cluster.brokers()))::contains);
    }
}
