package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import io.ottla.wire.batch.RecordBatch;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** More than one replica of a partition is damaged, or on a full disk. */
@Tag("full")
class SeveralBadReplicasTest {
    private static final int PATIENCE_MS = 300_000;
    private static final int AFTER_FULL_DISK_MS = 15_000;

    private SimulatedCluster cluster;
    private CommittedRecords records;

    /** The nodes in random order. */
    private List<SimulatedHost> hosts;

    private void inClusters(Seeds seeds, Runnable test) {
        seeds.forEach(seed -> {
            RandomGenerator random = new SplittableRandom(seed);
            ClusterPlan plan = new ClusterPlan(Pace.USUAL, 3, 1 + random.nextInt(2), Set.of());
            try (SimulatedCluster founded = new SimulatedCluster(plan, random)) {
                cluster = founded;
                cluster.found();
                records = cluster.checks().all().getFirst();
                hosts = new ArrayList<>(cluster.hosts());
                Collections.shuffle(hosts, random);
                cluster.runUntil(
                        "there are some segments",
                        PATIENCE_MS,
                        () -> segments(hosts.getFirst()).size() > 4);
                test.run();
            }
        });
    }

    private Path folder() {
        return cluster.plan().logDirs().getFirst().resolve(records.id.folderName());
    }

    private List<Path> segments(SimulatedHost host) {
        return host.files().segmentsIn(folder());
    }

    /** Flips a bit in the first batch of one segment on each of the first nodes. No node knows of it. */
    private void damage(int... segmentOfEachNode) {
        cluster.log().expectFindings();
        cluster.clients().stopWriting();
        for (int i = 0; i < segmentOfEachNode.length; i++) {
            SimulatedHost host = hosts.get(i);
            host.process().orElseThrow().stop();
            cluster.runUntil(
                    "the node has stopped", PATIENCE_MS, () -> host.process().isEmpty());
            records.spoil(host);
            Path segment = segments(host).get(segmentOfEachNode[i]);
            cluster.checks()
                    .harm(
                            host,
                            "a flipped bit",
                            () -> host.files().flipBit(segment, Byte.SIZE * (RecordBatch.HEADER_SIZE + 9L)));
            host.start();
            cluster.runUntil("all are in sync", PATIENCE_MS, this::areInSync);
        }
    }

    private boolean areInSync() {
        return cluster.metadata().of(records.id).isr().size() == hosts.size();
    }

    private void readFrom(SimulatedHost host) {
        cluster.operator().prefer(records.id, host.id);
        cluster.run(200);
        cluster.clients().readAgain(records);
    }

    private boolean hasCutFiles(SimulatedHost host) {
        return host.files().in(folder()).stream()
                .anyMatch(file -> file.toString().endsWith(".repair"));
    }

    private void awaitRepair(SimulatedHost host) {
        cluster.runUntil(
                "node " + host.id + " is repaired",
                PATIENCE_MS,
                () -> areInSync() && records.intactTo(host) == records.end() && !hasCutFiles(host));
    }

    private void readFromEachUntilItIsRepaired() {
        for (SimulatedHost host : hosts) {
            readFrom(host);
            cluster.runUntil(
                    "a consumer has all records",
                    20_000,
                    () -> cluster.clients().hasReadTo(records.id, records.end()));
            awaitRepair(host);
        }
    }

    @Test
    @Seeded(2)
    void threeReplicasWithDamageAtDifferentPlacesAreAllRepaired(Seeds seeds) {
        inClusters(seeds, () -> {
            int first = cluster.random().nextInt(3);
            damage(first, (first + 1) % 3, (first + 2) % 3);
            readFromEachUntilItIsRepaired();
        });
    }

    @Test
    @Seeded(2)
    void theOnlyGoodCopyOfABatchRepairsTheOtherTwo(Seeds seeds) {
        inClusters(seeds, () -> {
            damage(0, 2, 2);
            readFromEachUntilItIsRepaired();
        });
    }

    @Test
    @Seeded(2)
    void noLogIsCutForABatchThatAllHaveLost(Seeds seeds) {
        inClusters(seeds, () -> {
            cluster.excuses().allow(Excuse.LAST_COPY_DAMAGED);
            damage(1, 1, 1);
            readFrom(hosts.getFirst());
            cluster.run(40_000);
            assertThat(hosts).noneMatch(this::hasCutFiles);
        });
    }

    @Test
    @Seeded(2)
    void aRepairGoesOnAfterAKillOfTheReplicaOrOfTheController(Seeds seeds) {
        inClusters(seeds, () -> {
            SimulatedHost damaged = hosts.getFirst();
            damage(cluster.random().nextInt(3));
            readFrom(damaged);
            cluster.run(500 + cluster.random().nextInt(2_500));
            SimulatedHost victim = cluster.anyOf(
                    List.of(damaged, cluster.operator().activeController().orElseThrow().host));
            victim.kill();
            victim.start();
            awaitRepair(damaged);
        });
    }

    @Test
    @Seeded(2)
    void writesGoOnWhenAnyTwoOfThreeFullDisksHaveRoomAgain(Seeds seeds) {
        inClusters(seeds, () -> {
            hosts.forEach(host -> host.disk().leaveRoomFor(0));
            cluster.run(2_000 + cluster.random().nextInt(30_000));
            assertThat(cluster.running()).hasSize(3);
            hosts.subList(0, 2).forEach(SimulatedHost::heal);
            cluster.runUntil(
                    "writes go on", AFTER_FULL_DISK_MS, cluster.clients().progress(SimulatedWriter.class));
            new Healing(cluster).run();
        });
    }
}
