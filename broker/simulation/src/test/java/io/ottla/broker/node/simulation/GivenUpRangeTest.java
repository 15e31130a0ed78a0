package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.repair.HoleReport;
import io.ottla.storage.log.OffsetRange;
import io.ottla.storage.segment.AbortedTransaction;
import io.ottla.testkit.Guarantee;
import io.ottla.wire.batch.RecordBatch;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The operator gives up records that no running replica has. */
@Tag("full")
@Guarantee("given-up-range")
class GivenUpRangeTest {
    private static final long PRODUCER_ID = 1L << 41;

    @Test
    void anotherPartitionLosesNothingIfItsLeaderFailsAfterwards() {
        try (var cluster = new SimulatedCluster(new ClusterPlan(Pace.USUAL, 3, 1, Set.of()), new SplittableRandom(1))) {
            cluster.excuses().allow(Excuse.LAST_COPY_DAMAGED, Excuse.OPERATOR_GIVES_UP);
            cluster.found();
            CommittedRecords damaged = moved(cluster, 0, List.of(1, 3));
            CommittedRecords intact = moved(cluster, 1, List.of(2, 3));
            cluster.host(3).kill();
            cluster.run(8_000);
            damageLastClosedSegment(cluster, damaged);

            List<OffsetRange> hole =
                    damaged.logOn(cluster.host(1)).orElseThrow().health().damage();
            cluster.clients().replaceWriters(damaged);
            cluster.operator().giveUp(damaged.id, hole, report -> {});
            cluster.run(1_000);
            cluster.host(2).kill();
            cluster.host(3).start();
            cluster.run(25_000);

            assertThat(cluster.metadata().of(intact.id).leader()).isNotEqualTo(3);
            new Healing(cluster).run();
        }
    }

    @Test
    void onlyTheRecordsInTheRangeThatNoRunningReplicaHasAreLost() {
        try (ScriptedPartition partition = new ScriptedPartition(1)) {
            partition.fill(13);
            partition.cluster.host(3).kill();
            for (int node : List.of(1, 2)) {
                partition.flip(node, 1, 0);
                partition.flip(node, 1, 2);
                partition.flip(node, 3, 0);
            }
            partition.flip(1, 1, 1);
            partition.await(
                    "all damage is found",
                    () -> Stream.of(1, 2)
                            .allMatch(node ->
                                    partition.log(node).coldReads().damageAt(9).isPresent()));

            HoleReport named = partition.giveUp();
            assertThat(named.holes())
                    .containsExactly(new OffsetRange(3, 4), new OffsetRange(5, 6), new OffsetRange(9, 10));
            assertThat(named.absent()).containsExactly(3);
            partition.cluster.run(3_000);
            assertThat(partition.log(partition.state().leader()).coldReads().damageAt(3))
                    .isPresent();
            partition.await("both logs have only the last hole", () -> {
                partition.giveUp(new OffsetRange(0, 9));
                return Stream.of(1, 2)
                        .allMatch(
                                node -> partition.log(node).health().damage().equals(List.of(new OffsetRange(9, 10))));
            });
            partition.restart(1, () -> {});
            partition.start(3);
            partition.awaitSound();

            assertThat(partition.offsets(1)).containsExactly(0L, 1L, 2L, 4L, 6L, 7L, 8L, 9L, 10L, 11L, 12L);
        }
    }

    /** The damaged byte is the marker's offset, length, CRC, attributes, producer or outcome. */
    @ParameterizedTest
    @CsvSource({"true, 69", "false, 69", "true, 7", "false, 11", "true, 18", "false, 22", "true, 50"})
    void aTransactionKeepsItsOutcomeIfItsMarkerIsGivenUp(boolean commits, int damagedByte) {
        try (ScriptedPartition partition = new ScriptedPartition(1)) {
            for (int epoch : List.of(0, 1)) {
                partition.append(partition
                        .batch("key")
                        .producer(PRODUCER_ID, (short) epoch, 0)
                        .transactional());
                partition.append(partition.marker(PRODUCER_ID, epoch + 1, commits == (epoch == 0)));
            }
            partition.fill(4);
            partition.cluster.host(3).kill();
            partition.cluster.log().expectFindings();
            for (int node : List.of(1, 2)) {
                Path segment = partition.segments(node).getFirst();
                long position = partition.files(node).batches(segment).get(1).position();
                partition.files(node).flipBit(segment, Byte.SIZE * (position + damagedByte) + 2);
            }
            List.of(1, 2).forEach(partition::awaitDamage);

            partition.await("both logs are sound", () -> {
                partition.giveUp(new OffsetRange(0, 4));
                return Stream.of(1, 2)
                        .allMatch(node -> partition.log(node).repairs().due().isEmpty());
            });

            for (int node : List.of(1, 2)) {
                assertThat(partition.log(node).abortedTransactions(0, 4))
                        .extracting(AbortedTransaction::firstOffset)
                        .containsExactly(commits ? 2L : 0L);
            }
        }
    }

    private static CommittedRecords moved(SimulatedCluster cluster, int partition, List<Integer> replicas) {
        CommittedRecords records = cluster.checks().all().get(partition);
        cluster.operator().reassign(records.id, replicas);
        cluster.runUntil(
                "the move ends",
                60_000,
                () -> cluster.metadata().of(records.id).replicas().toList().equals(replicas));
        return records;
    }

    private static void damageLastClosedSegment(SimulatedCluster cluster, CommittedRecords records) {
        SimulatedHost host = cluster.host(1);
        Path segment = records.files.segmentsOn(host).reversed().get(1);
        cluster.log().expectFindings();
        records.spoil(host);
        cluster.checks().harm(host, "a flipped bit", () -> host.files().flipBit(segment, 8L * RecordBatch.HEADER_SIZE));
        cluster.runUntil(
                "the damage is found",
                60_000,
                () -> records.logOn(host).orElseThrow().health().isDamaged());
    }
}
