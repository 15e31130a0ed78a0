package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Guarantee;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import java.util.EnumSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * All committed records, offsets and transactions survive power failures of the whole cluster. The failures tear writes,
 * and meet full disks and starts. The runs allow no excuse, and spare no copy.
 */
@Tag("full")
@Guarantee("durability")
class DurableSimulationTest {
    private static final int PATIENCE_MS = 60_000;
    private static final int STORM_STEPS = 300;
    private static final Set<ClusterPlan.Trait> NOT_BY_DEFAULT = EnumSet.of(
            ClusterPlan.Trait.FLUSHES,
            ClusterPlan.Trait.NO_WAIT_FOR_DISK,
            ClusterPlan.Trait.NO_ELR,
            ClusterPlan.Trait.KAFKA_PEER);

    @Test
    @Seeded(value = 100, fullMax = 5)
    void withDefaultSettingsPowerFailuresOfAllNodesLoseNothing(Seeds seeds) {
        seeds.forEach(seed -> failPowerRepeatedly(clusterOf(seed), false));
    }

    @Test
    @Seeded(value = 50, fullMax = 3)
    void withFlushesOnAllReplicasOneJournalMayBeDamagedToo(Seeds seeds) {
        seeds.forEach(seed -> failPowerRepeatedly(clusterOf(seed, ClusterPlan.Trait.FLUSHES), true));
    }

    private static void failPowerRepeatedly(SimulatedCluster cluster, boolean mayDamageJournal) {
        try (cluster) {
            cluster.found();
            for (int left = cluster.random().nextInt(1, 4); left > 0; left--) {
                write(cluster);
                failPower(cluster, mayDamageJournal && left == 1);
            }
            new Healing(cluster).run();
        }
    }

    @Test
    @Seeded(value = 40, fullMax = 2)
    void withDefaultSettingsPowerFailuresLoseNothingDuringMovesAndCutsOfTheNetwork(Seeds seeds) {
        seeds.forEach(seed -> storm(seed, traits -> traits.removeAll(NOT_BY_DEFAULT)));
    }

    @Test
    @Seeded(value = 20, fullMax = 1)
    void withFlushesOnAllReplicasElectionsNeedNotCompareLogs(Seeds seeds) {
        seeds.forEach(seed -> storm(seed, traits -> traits.add(ClusterPlan.Trait.FLUSHES)));
    }

    private static void storm(long seed, Consumer<Set<ClusterPlan.Trait>> change) {
        RandomGenerator random = new SplittableRandom(seed);
        ClusterPlan drawn = ClusterPlan.random(Pace.HURRIED, random);
        change.accept(drawn.traits());
        try (var cluster =
                new SimulatedCluster(new ClusterPlan(Pace.HURRIED, 5, drawn.minInSync(), drawn.traits()), random)) {
            cluster.found();
            storm(cluster);
            new Healing(cluster).run();
        }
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
    void withoutTheWaitForTheDiskAPowerFailureLosesRecords() {
        assertThat(LongStream.rangeClosed(1, 5).anyMatch(seed -> {
                    try (SimulatedCluster cluster = clusterOf(seed, ClusterPlan.Trait.NO_WAIT_FOR_DISK)) {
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
