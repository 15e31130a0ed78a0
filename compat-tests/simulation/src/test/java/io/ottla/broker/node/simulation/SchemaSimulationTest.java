package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.registry.image.Registry;
import io.ottla.registry.image.SubjectName;
import io.ottla.registry.topic.SchemaTopic;
import io.ottla.testkit.Guarantee;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the schema registry in a {@link SimulatedCluster}, through a storm of faults and with compaction. {@link
 * SubjectOwner} checks the answers.
 */
class SchemaSimulationTest {
    private static final int STORM_STEPS = 1_200;
    private static final int CLIENTS = 5;
    private static final int PATIENCE_MS = 60_000;

    @Test
    @Seeded(6)
    @Guarantee("schema-ids")
    void anIdKeepsItsSchemaAndNoAcknowledgedChangeIsLost(Seeds seeds) {
        seeds.forEach(SchemaSimulationTest::run);
    }

    @Test
    @Tag("long")
    void aSeedRepeatsItsRun() {
        assertThat(run(1)).isEqualTo(run(1));
    }

    /** Returns a number that depends on the whole course of the run. */
    private static long run(long seed) {
        RandomGenerator random = new SplittableRandom(seed);
        try (SimulatedCluster cluster = new SimulatedCluster(ClusterPlan.random(Pace.HURRIED, random), random)) {
            cluster.start();
            SimulatedRegistry registry = new SimulatedRegistry(cluster);
            Map<Integer, String> schemasById = new TreeMap<>();
            List<SubjectOwner> clients = IntStream.range(0, CLIENTS)
                    .mapToObj(index -> new SubjectOwner(cluster, "c" + index, schemasById))
                    .toList();
            storm(registry, clients);
            new Healing(cluster).run();
            cluster.runUntil("all clients have their answers", PATIENCE_MS, () -> {
                cluster.hosts().forEach(SimulatedHost::start);
                clients.forEach(SubjectOwner::step);
                return clients.stream().allMatch(SubjectOwner::isIdle);
            });
            Registry replayed = compareWithReplay(registry);
            clients.forEach(client -> client.check(replayed));
            assertThat(replayed.highestId(SubjectName.DEFAULT_CONTEXT))
                    .isGreaterThanOrEqualTo(Collections.max(schemasById.keySet()));
            return random.nextLong();
        }
    }

    /** The clients create the topic by their first requests. */
    private static void storm(SimulatedRegistry registry, List<SubjectOwner> clients) {
        SimulatedCluster cluster = registry.cluster();
        ClusterFaults faults = new ClusterFaults(cluster, ClusterFaults.Severity.DISRUPTIVE);
        for (int step = 0; step < STORM_STEPS; step++) {
            faults.strike();
            compactSoon(registry);
            clients.stream().filter(SubjectOwner::isIdle).forEach(SubjectOwner::beginSubject);
            clients.forEach(SubjectOwner::step);
            cluster.step();
        }
    }

    private static void compactSoon(SimulatedRegistry registry) {
        Map<String, String> present =
                registry.cluster().metadata().image().configs().ofTopic(SchemaTopic.NAME);
        SimulatedRegistry.COMPACTED_SOON.forEach((key, value) -> {
            if (registry.partition().isPresent() && !value.equals(present.get(key))) {
                registry.cluster().operator().configure(SchemaTopic.NAME, key, value);
            }
        });
    }

    /** Restarts one node, and returns its image. */
    private static Registry compareWithReplay(SimulatedRegistry registry) {
        SimulatedCluster cluster = registry.cluster();
        List<String> live =
                cluster.brokers().stream().map(id -> describe(registry, id)).toList();
        SimulatedHost restarted = cluster.anyOf(cluster.hosts());
        restarted.kill();
        assertThat(live).containsOnly(describe(registry, restarted.id));
        return registry.node(restarted.id).schemas().known();
    }

    private static String describe(SimulatedRegistry registry, int id) {
        String versions = registry.insist(id, SimulatedRegistry.get("/schemas?deleted=true"))
                .body();
        return versions + registry.node(id).schemas().known().highestIds();
    }
}
