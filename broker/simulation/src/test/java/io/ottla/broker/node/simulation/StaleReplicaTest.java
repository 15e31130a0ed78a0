package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.image.ConfigResource;
import io.ottla.storage.log.LogTrust;
import io.ottla.testkit.Guarantee;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import java.util.List;
import java.util.SplittableRandom;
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

    private boolean isCut() {
        return partition.log(3).cuts().awaitsRepair();
    }

    private void awaitCopyOf(int batches) {
        partition.await(
                "the copy is under way", () -> isCut() && partition.offsets(3).size() >= batches);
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
    void aStaleReplicaIsCopiedBesideALoneLeader() {
        stayAway();
        cluster.host(2).kill();

        partition.start(3);

        partition.await("it is in sync", () -> partition.state().isr().contains(3));
        assertThat(partition.keys(3)).isEqualTo(partition.keys(1));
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
            assertThat(isCut()).isFalse();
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
        var files = partition.log(3).cuts().files();

        partition.append(partition.tombstone(copied));
        for (int round = 0; round < 5; round++) {
            overwrite("hot");
            cluster.run(1_500);
        }

        partition.await("it is in sync", () -> {
            assertThat(partition.log(3).cuts().files()).isSubsetOf(files);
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
    void aLogThatIsKilledInItsCopyIsKnownToBeShort() {
        stayAway();
        throttle();
        partition.start(3);
        awaitCopyOf(2);

        cluster.host(3).kill();
        partition.start(3);

        assertThat(partition.log(3).health().trust()).isEqualTo(LogTrust.SHORT);
        absence.check();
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
