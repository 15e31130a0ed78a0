package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.image.ConfigResource;
import io.ottla.storage.log.CutFile;
import io.ottla.storage.log.OffsetRange;
import io.ottla.testkit.Guarantee;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Node 3 returns to a compacted topic, which node 1 leads. */
@Tag("full")
@Guarantee("deleted-keys")
class StaleReplicaTest {
    /** A fetch brings two batches, and a throttled follower then pauses for about a second. */
    private static final String BYTES_PER_SECOND = "1000";

    private final ScriptedPartition partition = new ScriptedPartition(1);
    private final SimulatedCluster cluster = partition.cluster;
    private final LongAbsence absence = new LongAbsence(partition, 3);

    @AfterEach
    void close() {
        partition.close();
    }

    private void stayAway() {
        partition.fill(30);
        absence.prepare();
        cluster.host(3).kill();
        absence.compactWithoutIt();
    }

    private void throttle() {
        partition.configure("follower.replication.throttled.replicas", "*");
        cluster.operator()
                .configure(
                        new ConfigResource(ConfigResource.Type.BROKER, "3"),
                        "follower.replication.throttled.rate",
                        BYTES_PER_SECOND);
        cluster.run(200);
    }

    private void awaitCopyOf(int batches) {
        partition.await("the copy is under way", () -> partition.rebuiltOffset(3) >= batches);
        assertThat(partition.state().isr().toList()).doesNotContain(3);
    }

    private void overwrite(String key) {
        for (int i = 0; i < 4; i++) {
            partition.append(partition.batch(key));
        }
    }

    @Test
    void deletedKeysStayDeletedAndTheTransactionEnds() {
        stayAway();

        partition.start(3);

        absence.check();
        assertThat(partition.keys(3)).isEqualTo(partition.keys(1));
    }

    @Test
    void deletedKeysStayDeletedIfTheTopicIsNoLongerCompacted() {
        stayAway();
        partition.configure("cleanup.policy", "delete");

        partition.start(3);

        absence.check();
    }

    @Test
    void theTransactionEndsIfTheLeaderDeletesAllThatTheReplicaHas() {
        stayAway();
        partition.blockLaterRepairs(3);
        partition.start(3);
        awaitCopyOf(1);
        long endOffset = partition.log(3).logEndOffset();

        partition.onLeader(log -> log.advanceLogStartOffset(endOffset));
        cluster.run(3_000);
        cluster.host(3).disk().heal();

        partition.awaitSound();
        assertThat(partition.log(3).lastStableOffset())
                .isEqualTo(partition.log(3).highWatermark());
    }

    @Test
    void aRebuildGoesOnIfItsNextSegmentIsLost() {
        stayAway();
        throttle();
        partition.start(3);
        awaitCopyOf(9);
        partition.blockRepairs(3);
        cluster.run(1_000);
        int next = (int) partition.rebuiltOffset(3) / 3;

        partition.restart(3, () -> partition.lose(3, next));
        cluster.host(3).disk().heal();

        absence.check();
        assertThat(partition.keys(3)).isEqualTo(partition.keys(1));
    }

    @Test
    void aLoneLeaderCanGiveUpALostSegmentThatOnlyTheStaleReplicaHas() {
        stayAway();
        cluster.network().block(3, 1);
        partition.start(3);
        cluster.host(2).kill();
        partition.await("the leader is alone", () -> partition.state().isr().size() == 1);
        partition.lose(1, 2);
        partition.awaitDamage(1);
        cluster.network().mend();
        awaitCopyOf(6);

        partition.await("it is in sync", () -> {
            partition.giveUp(new OffsetRange(0, Long.MAX_VALUE));
            return partition.state().isr().contains(3);
        });

        assertThat(partition.keys(3)).doesNotContain("deleted").isEqualTo(partition.keys(1));
    }

    @Test
    void aStaleReplicaIsCopiedBesideALoneLeader() {
        stayAway();
        cluster.host(2).kill();

        partition.start(3);

        partition.await("it is in sync", () -> partition.state().isr().contains(3));
        assertThat(partition.keys(3)).isEqualTo(partition.keys(1));
    }

    /** The leader has just started, and its high watermark stands still while too few replicas are in sync. */
    @Test
    void aStaleReplicaIsCopiedIfItHasLearnedNoHighWatermark() {
        stayAway();
        partition.configure("min.insync.replicas", "3");
        cluster.hosts().forEach(SimulatedHost::kill);
        ScriptedPartition.ALL.forEach(this::forgetHighWatermarks);
        cluster.hosts().forEach(SimulatedHost::start);
        partition.start(3);
        partition.await("the log is stale", () -> partition.rebuiltOffset(3) >= 0);
        assertThat(partition.log(3).highWatermark()).isZero();

        partition.configure("min.insync.replicas", "2");

        absence.check();
    }

    private void forgetHighWatermarks(int node) {
        for (Path dir : cluster.plan().logDirs()) {
            partition.files(node).delete(dir.resolve("replication-offset-checkpoint"));
        }
    }

    @Test
    void aShortAbsenceCostsNoCopy() {
        KeyedWriter.COMPACTED.forEach(partition::configure);
        partition.configure("delete.retention.ms", "600000");
        partition.fill(4);
        long end = partition.log(3).logEndOffset();
        cluster.host(3).kill();
        partition.await("the leader has a gap", () -> {
            overwrite("key");
            return !partition.offsets(1).contains(end);
        });

        partition.start(3);

        partition.await("it is in sync", () -> {
            assertThat(partition.log(3).health().rebuild()).isEmpty();
            return partition.state().isr().contains(3);
        });
    }

    @Test
    void aSlowCopyBeginsOnceAndMissesNoTombstone() {
        stayAway();
        throttle();
        partition.start(3);
        awaitCopyOf(2);
        String copied = partition.keys(3).iterator().next();
        long rebuiltOffset = partition.rebuiltOffset(3);

        partition.append(partition.tombstone(copied));
        for (int round = 0; round < 5; round++) {
            overwrite("hot");
            cluster.run(1_500);
        }

        partition.await("it is in sync", () -> {
            assertThat(partition.rebuiltOffset(3)).matches(offset -> offset < 0 || offset >= rebuiltOffset);
            return partition.state().isr().contains(3);
        });
        absence.check();
        assertThat(partition.keys(3)).doesNotContain(copied);
    }

    @Test
    void aCopyMissesNoTombstoneThatTheNextLeaderHasRemoved() {
        stayAway();
        throttle();
        partition.start(3);
        awaitCopyOf(2);
        String copied = partition.keys(3).iterator().next();
        long tombstone = partition.log(1).logEndOffset();
        partition.append(partition.tombstone(copied));
        partition.await("the next leader lacks the tombstone", () -> {
            overwrite("hot");
            cluster.run(1_000);
            return !partition.offsets(2).contains(tombstone);
        });

        partition.restart(1, () -> {});

        absence.check();
        assertThat(partition.keys(3)).doesNotContain(copied);
    }

    @Test
    void aLogThatIsKilledInItsRebuildKeepsItsEndAndItsProgress() {
        stayAway();
        throttle();
        partition.start(3);
        long endOffset = partition.log(3).logEndOffset();
        awaitCopyOf(9);
        cluster.host(3).kill();
        partition.start(3);
        assertThat(partition.log(3).logEndOffset()).isEqualTo(endOffset);
        partition.await("the rebuild ends", () -> {
            assertThat(partition.rebuiltOffset(3)).matches(offset -> offset < 0 || offset >= 9);
            return partition.rebuiltOffset(3) < 0;
        });
        absence.check();
    }

    @Test
    void theLiveKeysOutlastTheLossOfBothOtherDisksDuringARebuild() {
        stayAway();
        Set<String> live = new TreeSet<>(partition.keys(1));
        live.remove("filler");
        throttle();
        partition.start(3);
        awaitCopyOf(9);
        cluster.log().expectFindings();
        for (int node : List.of(1, 2)) {
            Path folder = partition.log(node).folder();
            cluster.host(node).kill();
            partition.files(node).delete(folder);
        }
        cluster.hosts().forEach(SimulatedHost::start);
        partition.awaitSound();
        ScriptedPartition.ALL.forEach(node -> assertThat(partition.keys(node)).containsAll(live));
    }

    /** Release 1.2.0 truncates a stale log whole, and keeps the old segments as cut files until the copy is in sync. */
    @Test
    void aCopyThatAnEarlierReleaseHasBegunEndsAndItsOldFilesGo() {
        stayAway();
        Path folder = partition.segments(3).getFirst().getParent();
        for (Path file : partition.files(3).in(folder)) {
            String name = file.getFileName().toString();
            if (name.endsWith(".log")) {
                long baseOffset = Long.parseLong(name.replace(".log", ""));
                CutFile cut = new CutFile(baseOffset, partition.nowMs(), baseOffset + 3, 32, 0, CutFile.Reason.REPAIR);
                partition
                        .files(3)
                        .write(folder.resolve(cut.name()), partition.files(3).copyOf(file));
            }
            if (!name.equals("partition.metadata")) {
                partition.files(3).delete(file);
            }
        }
        cluster.log().expectFindings();
        cluster.network().block(3, 1);
        partition.start(3);
        assertThat(partition.log(3).cuts().awaitsRepair()).isTrue();
        cluster.network().mend();
        absence.check();
        assertThat(partition.log(3).cuts().files()).isEmpty();
    }

    @Test
    void aStaleReplicaRepairsTheOthersBeforeItIsCopied() {
        stayAway();
        long damaged = partition
                .files(1)
                .batches(partition.segments(1).get(1))
                .getFirst()
                .baseOffset();
        partition.flip(1, 1);
        partition.flip(2, 1);
        partition.start(3);

        absence.check();
        assertThat(ScriptedPartition.ALL)
                .allMatch(node -> partition.offsets(node).contains(damaged));
    }

    @Test
    void aLogStaysWhileNoOtherReplicaCanDeliverItsRecords() {
        stayAway();
        ScriptedPartition.ALL.forEach(node -> partition.flip(node, 1));
        partition.start(3);
        List<Long> before = partition.offsets(3);

        cluster.run(40_000);

        assertThat(partition.offsets(3)).containsAll(before);
        assertThat(partition.state().isr().toList()).doesNotContain(3);
    }

    @Test
    @Seeded(value = 8, fullMax = 2)
    void anyAbsenceEndsWithEqualReplicas(Seeds seeds) {
        partition.close();
        seeds.forEach(seed -> {
            SplittableRandom random = new SplittableRandom(seed);
            try (SimulatedCluster other = new SimulatedCluster(ClusterPlan.random(Pace.USUAL, random), random)) {
                other.found();
                new Accidents(other).cause(Accidents.Kind.LONG_ABSENCE);
                new Healing(other).run();
            }
        });
    }
}
