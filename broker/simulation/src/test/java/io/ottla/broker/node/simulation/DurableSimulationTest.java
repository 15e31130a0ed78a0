package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Guarantee;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import java.util.EnumSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * With {@code log.flush.interval.messages=1}, all committed records, offsets and transactions survive power failures of
 * the whole cluster. The failures tear writes, and meet full disks, starts and one damaged journal.
 */
@Tag("full")
@Guarantee("durability")
class DurableSimulationTest {
    private static final int PATIENCE_MS = 60_000;
    private static final int STORM_STEPS = 300;

    @Test
    @Seeded(value = 100, fullMax = 5)
    void powerFailuresOfAllNodesLoseNothingThatWasCommitted(Seeds seeds) {
        seeds.forEach(seed -> {
            try (SimulatedCluster cluster = clusterOf(seed, ClusterPlan.Trait.FLUSHES)) {
                cluster.found();
                for (int left = cluster.random().nextInt(1, 4); left > 0; left--) {
                    write(cluster);
                    failPower(cluster, left == 1);
                }
                new Healing(cluster).run();
            }
        });
    }

    /** The run allows no excuse, and spares no copy. */
    @Test
    @Seeded(value = 40, fullMax = 2)
    void powerFailuresLoseNothingDuringMovesAndCutsOfTheNetwork(Seeds seeds) {
        seeds.forEach(seed -> {
            RandomGenerator random = new SplittableRandom(seed);
            ClusterPlan drawn = ClusterPlan.random(Pace.HURRIED, random);
            Set<ClusterPlan.Trait> traits = EnumSet.of(ClusterPlan.Trait.FLUSHES);
            traits.addAll(drawn.traits());
            try (var cluster =
                    new SimulatedCluster(new ClusterPlan(Pace.HURRIED, 5, drawn.minInSync(), traits), random)) {
                cluster.found();
                storm(cluster);
                new Healing(cluster).run();
            }
        });
    }

    private static void storm(SimulatedCluster cluster) {
        ClusterFaults faults = new ClusterFaults(cluster, ClusterFaults.Severity.DISRUPTIVE);
        for (int step = 0; step < STORM_STEPS; step++) {
            switch (cluster.random().nextInt(150)) {
                case 0, 1, 2, 3 -> cluster.metadata().partitions().forEach(new ElectionFaults(cluster)::reassign);
                case 4, 5 -> new LinkFaults(cluster).strike(cluster.anyOf(cluster.hosts()));
                case 6 -> failPower(cluster, false);
                default -> faults.strike();
            }
            cluster.step();
        }
        failPower(cluster, false);
    }

    @Test
    void withoutTheSettingAPowerFailureLosesRecords() {
        assertThat(LongStream.rangeClosed(1, 5).anyMatch(seed -> {
                    try (SimulatedCluster cluster = clusterOf(seed)) {
                        cluster.found();
                        write(cluster);
                        cluster.excuses().allow(Excuse.NEVER_FLUSHED);
                        failPower(cluster, false);
                        return !cluster.excuses().uses().isEmpty();
                    }
                }))
                .isTrue();
    }

    private static SimulatedCluster clusterOf(long seed, ClusterPlan.Trait... given) {
        RandomGenerator random = new SplittableRandom(seed);
        Set<ClusterPlan.Trait> traits =
                EnumSet.of(ClusterPlan.Trait.SEVERAL_FOLDERS, ClusterPlan.Trait.SHORT_TOPIC, ClusterPlan.Trait.NO_CASE);
        traits.removeIf(trait -> random.nextInt(3) > 0);
        traits.addAll(EnumSet.of(ClusterPlan.Trait.COORDINATORS, given));
        return new SimulatedCluster(new ClusterPlan(Pace.HURRIED, 3, 2, traits), random);
    }

    private static void write(SimulatedCluster cluster) {
        RandomGenerator random = cluster.random();
        cluster.hosts().forEach(SimulatedHost::start);
        if (random.nextInt(4) > 0) {
            cluster.runUntil(
                    "all clients succeed", PATIENCE_MS, cluster.clients().progress(SimulatedClient.class));
        }
        for (SimulatedHost host : cluster.hosts()) {
            switch (random.nextInt(8)) {
                case 0 -> host.disk().leaveRoomFor(random.nextInt(random.nextBoolean() ? 300 : 600_000));
                case 1, 2 -> host.disk().crashIn(host.disk().operations() + 1 + random.nextInt(200));
                default -> {}
            }
        }
        cluster.run(random.nextInt(200));
    }

    private static void failPower(SimulatedCluster cluster, boolean mayDamageJournal) {
        cluster.hosts().forEach(SimulatedHost::losePower);
        if (mayDamageJournal && cluster.random().nextBoolean()) {
            new DiskFaults(cluster).damageJournal(cluster.anyOf(cluster.hosts()));
        }
    }
}
