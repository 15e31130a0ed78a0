package io.ottla.broker.node.simulation;

import static io.ottla.broker.node.simulation.ScriptedPartition.ALL;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.storage.disk.OutOfFilesException;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The operator gives up batches that all replicas have lost. Other damaged batches are still repaired. */
@Tag("long")
class AcceptedDamageTest {
    private static final int BATCHES = 13;
    /** A follower may pause for 20 minutes between two attempts. */
    private static final int PATIENCE_S = 2_400;

    @Test
    @Seeded(3)
    void aBatchThatOnlyTheLeaderHasLostIsKept(Seeds seeds) {
        seeds.forEach(seed -> {
            try (ScriptedPartition partition = new ScriptedPartition(seed)) {
                partition.configure("cleanup.policy", seed % 2 == 0 ? "delete" : "compact");
                damageAllAndTheLeaderTwice(partition);

                giveUp(partition, List.of(3L));
            }
        });
    }

    @Test
    @Seeded(3)
    void aBatchIsKeptWhileItsHoldersAreShortOfFiles(Seeds seeds) {
        seeds.forEach(seed -> {
            try (ScriptedPartition partition = new ScriptedPartition(seed)) {
                damageAllAndTheLeaderTwice(partition);
                List<SimulatedDisk> disks = Stream.of(2, 3)
                        .map(node -> partition.cluster.host(node).disk())
                        .toList();
                Stream.of(2, 3).forEach(node -> partition.log(node).coldReads().distrust());
                disks.forEach(disk -> disk.inject(AcceptedDamageTest::failToReadThirdSegment));
                partition.configure("unclean.leader.election.enable", "true");
                partition.cluster.run(3_000);

                assertThat(partition.read(1, 6).errorCode()).isNotZero();
                disks.forEach(SimulatedDisk::heal);
                giveUp(partition, List.of(3L));
            }
        });
    }

    /** The other two can be repaired only while the best replica leads, and while both are not aside at once. */
    @Test
    @Seeded(6)
    void twoReplicasThatLostASegmentCopyItsRestFromTheThird(Seeds seeds) {
        seeds.forEach(seed -> {
            try (ScriptedPartition partition = new ScriptedPartition(seed)) {
                int best = 1 + (int) (seed % ALL.size());
                partition.fill(BATCHES);
                partition.cluster.hosts().forEach(SimulatedHost::kill);
                partition.flip(best, 1, 1);
                ALL.stream().filter(node -> node != best).forEach(node -> partition.lose(node, 1));
                partition.cluster.hosts().forEach(SimulatedHost::start);
                ALL.forEach(partition::start);
                // The pauses between the attempts reach their maximum.
                partition.cluster.network().advance(300_000);
                long beganMs = partition.nowMs();

                giveUp(partition, List.of(4L));

                assertThat(partition.nowMs() - beganMs).isLessThan(Runbook.REPAIR_PATIENCE_MS);
            }
        });
    }

    /** The lost segment has one committed batch, and two that no follower has copied. */
    @Test
    @Seeded(3)
    void theCommittedPartOfASegmentThatTheLastInSyncReplicaHasLostIsKept(Seeds seeds) {
        seeds.forEach(seed -> {
            try (ScriptedPartition partition = new ScriptedPartition(seed)) {
                partition.fill(4);
                List.of(2, 3).forEach(node -> partition.cluster.host(node).kill());
                partition.fill(BATCHES - 4);
                partition.cluster.host(1).kill();
                partition.lose(1, 1);
                partition.cluster.hosts().forEach(SimulatedHost::start);
                ALL.forEach(partition::start);
                partition.awaitSound();
                ALL.forEach(node -> assertThat(partition.offsets(node)).containsExactly(0L, 1L, 2L, 3L));
            }
        });
    }

    private static Optional<IOException> failToReadThirdSegment(SimulatedDisk.Operation operation, Path path) {
        boolean fails = operation == SimulatedDisk.Operation.READ
                && path.toString().contains(KeyedWriter.TOPIC)
                && path.endsWith("00000000000000000006.log");
        return fails ? Optional.of(new OutOfFilesException(path, null)) : Optional.empty();
    }

    /** All replicas lose offset 3. Node 1 also loses offset 6, and leads. */
    private static void damageAllAndTheLeaderTwice(ScriptedPartition partition) {
        partition.fill(BATCHES);
        ALL.forEach(node -> partition.flip(node, 1));
        partition.flip(1, 2);
        partition.cluster.network().advance(120_000);
        advanceUntil(partition, () -> partition.state().leader() != 1);
        advanceUntil(partition, () -> partition.state().leader() == 1);
    }

    @Test
    @Seeded(3)
    void severalBatchesThatAllHaveLostAreGivenUp(Seeds seeds) {
        seeds.forEach(seed -> {
            try (ScriptedPartition partition = new ScriptedPartition(seed)) {
                partition.fill(BATCHES);
                ALL.forEach(node -> List.of(1, 2, 3).forEach(segment -> partition.flip(node, segment)));
                ALL.forEach(partition::awaitDamage);

                giveUp(partition, List.of(3L, 6L, 9L));
            }
        });
    }

    @Test
    void followersPassTheLostEndOfAnIdleLogThatOneReplicaMayWrite() {
        try (ScriptedPartition partition = new ScriptedPartition(1)) {
            partition.create(List.of(1));
            partition.configure("min.insync.replicas", "1");
            partition.configure("unclean.leader.election.enable", "true");
            partition.fill(1);
            partition.restart(1, () -> partition.flip(1, 0));

            partition.cluster.operator().reassign(partition.id(), ScriptedPartition.ALL);

            partition.awaitSound();
            assertThat(partition.log(2).logEndOffset()).isEqualTo(2);
        }
    }

    @Test
    @Seeded(3)
    void aSoundReplicaThatReturnsEndsTheSkipping(Seeds seeds) {
        seeds.forEach(seed -> {
            try (ScriptedPartition partition = new ScriptedPartition(seed)) {
                partition.configure("unclean.leader.election.enable", "true");
                partition.fill(BATCHES);
                partition.restart(3, () -> {
                    List.of(1, 2).forEach(node -> partition.flip(node, 1));
                    List.of(1, 2).forEach(partition::awaitDamage);
                    advanceUntil(partition, () -> isSkipped(partition, 3));
                });
                partition.await(
                        "node 3 is in sync", () -> partition.state().isr().contains(3));
                partition.cluster.run(200);

                assertThat(isSkipped(partition, 3)).isFalse();
                giveUp(partition, List.of());
            }
        });
    }

    @Test
    @Seeded(3)
    void theReplicaThatLacksTheFewestBatchesLetsReadersSkip(Seeds seeds) {
        seeds.forEach(seed -> {
            try (ScriptedPartition partition = new ScriptedPartition(seed)) {
                partition.fill(BATCHES);
                List.of(2, 3).forEach(node -> partition.flip(node, 1));
                partition.restart(1, () -> partition.lose(1, 1));
                partition.cluster.network().advance(120_000);
                advanceUntil(partition, () -> partition.state().leader() != 1);
                advanceUntil(partition, () -> partition.state().leader() == 1);

                giveUp(partition, List.of(3L));
            }
        });
    }

    @Test
    @Seeded(3)
    void theBatchesBeforeTheLastOfADamagedRangeAreKept(Seeds seeds) {
        seeds.forEach(seed -> {
            try (ScriptedPartition partition = new ScriptedPartition(seed)) {
                partition.fill(BATCHES);
                List.of(2, 3).forEach(node -> partition.flip(node, 1, 2));
                partition.restart(1, () -> partition.lose(1, 1));
                partition.cluster.network().advance(120_000);
                // Node 1 hands the lead back at once, and keeps it for some seconds the next time.
                partition.cluster.operator().prefer(partition.id(), 1);
                partition.cluster.run(5_000);
                partition.cluster.operator().prefer(partition.id(), 1);
                partition.await("node 1 leads", () -> partition.state().leader() == 1);
                partition.configure("unclean.leader.election.enable", "true");
                partition.cluster.run(800);

                assertThat(partition.read(1, 5).errorCode()).isZero();
                assertThat(partition.read(1, 4).errorCode()).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR.code());
                giveUp(partition, List.of(5L));
            }
        });
    }

    @Test
    @Seeded(3)
    void aBatchInTheMiddleOfADamagedRangeIsKept(Seeds seeds) {
        seeds.forEach(seed -> {
            try (ScriptedPartition partition = new ScriptedPartition(seed)) {
                partition.fill(BATCHES);
                List.of(0, 2).forEach(batch -> partition.flip(3, 1, batch));
                List.of(1, 2).forEach(node -> partition.restart(node, () -> partition.lose(node, 1)));
                partition.cluster.network().advance(120_000);

                giveUp(partition, List.of(3L, 5L));
            }
        });
    }

    @Test
    @Seeded(3)
    void aBatchIsKeptWhileItsHolderIsOffline(Seeds seeds) {
        seeds.forEach(seed -> {
            try (ScriptedPartition partition = new ScriptedPartition(seed)) {
                partition.fill(BATCHES);
                Path folder = partition.log(3).folder();
                SimulatedDisk disk = partition.cluster.host(3).disk();
                partition.cluster.log().expectFindings();
                disk.inject((operation, path) -> operation == SimulatedDisk.Operation.WRITE && path.startsWith(folder)
                        ? Optional.of(new IOException("Input/output error"))
                        : Optional.empty());
                partition.fill(1);
                partition.await(
                        "node 3 is offline", () -> !partition.state().isr().contains(3));
                List.of(1, 2).forEach(node -> partition.flip(node, 1));
                List.of(1, 2).forEach(partition::awaitDamage);
                partition.configure("unclean.leader.election.enable", "true");

                for (int round = 0; round < 12; round++) {
                    partition.cluster.network().advance(10_000);
                    assertThat(isSkipped(partition, 3)).isFalse();
                }

                disk.heal();
                partition.restart(3, () -> {});
                awaitRepairs(partition);
                assertThat(ALL).allMatch(node -> partition.offsets(node).size() == BATCHES + 1);
            }
        });
    }

    @Test
    @Seeded(4)
    void readersGetEachBatchThatAnyReplicaHas(Seeds seeds) {
        seeds.forEach(seed -> {
            try (ScriptedPartition partition = new ScriptedPartition(seed)) {
                partition.configure("unclean.leader.election.enable", "true");
                partition.fill(BATCHES);
                SplittableRandom random = new SplittableRandom(seed);
                Set<Long> sound = new TreeSet<>();
                for (int node : ALL) {
                    for (int offset = 0; offset < BATCHES; offset++) {
                        if (offset >= 3 && offset < 9 && random.nextInt(3) > 0) {
                            partition.flip(node, offset / 3, offset % 3);
                        } else {
                            sound.add((long) offset);
                        }
                    }
                }
                partition.cluster.network().advance(600_000);

                assertThat(readAll(partition)).containsExactlyElementsOf(sound);
            }
        });
    }

    /** Returns the offsets that a consumer gets from whichever node leads. */
    private static List<Long> readAll(ScriptedPartition partition) {
        List<Long> offsets = new ArrayList<>();
        advanceUntil(partition, () -> {
            long next = offsets.isEmpty() ? 0 : offsets.getLast() + 1;
            if (partition.state().hasLeader()) {
                Records.batches(partition.read(partition.state().leader(), next).records()).stream()
                        .takeWhile(RecordBatch::isCrcValid)
                        .forEach(batch -> offsets.add(batch.baseOffset()));
            }
            return offsets.contains(BATCHES - 1L);
        });
        return offsets;
    }

    private static boolean isSkipped(ScriptedPartition partition, long offset) {
        int leader = partition.state().leader();
        return List.of(1, 2).contains(leader) && partition.read(leader, offset).errorCode() == 0;
    }

    private static void giveUp(ScriptedPartition partition, List<Long> lost) {
        partition.configure("unclean.leader.election.enable", "true");
        awaitRepairs(partition);

        List<Long> kept = LongStream.range(0, BATCHES)
                .boxed()
                .filter(offset -> !lost.contains(offset))
                .toList();
        assertThat(ALL).allSatisfy(node -> assertThat(partition.offsets(node)).isEqualTo(kept));
    }

    private static void awaitRepairs(ScriptedPartition partition) {
        advanceUntil(
                partition,
                () -> ALL.stream()
                        .noneMatch(node -> partition.log(node).health().isDamaged()
                                || partition.log(node).cuts().awaitsRepair()));
    }

    /** Lets time pass without clients, which is quicker. */
    private static void advanceUntil(ScriptedPartition partition, BooleanSupplier condition) {
        for (int second = 0; !condition.getAsBoolean(); second++) {
            assertThat(second).as("the seconds waited").isLessThan(PATIENCE_S);
            partition.cluster.network().advance(1_000);
            partition.cluster.step(1);
        }
    }
}
