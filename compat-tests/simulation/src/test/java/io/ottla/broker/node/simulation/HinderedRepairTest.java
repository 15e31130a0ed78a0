package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.storage.disk.DiskFullException;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.message.FetchResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A replica is damaged or full, and something else stands in the way. */
@Tag("full")
class HinderedRepairTest {
    private static final int BATCHES = 13;

    private final ScriptedPartition partition = new ScriptedPartition(1);
    private final SimulatedCluster cluster = partition.cluster;

    @AfterEach
    void close() {
        partition.close();
    }

    @Test
    void aFollowerWithoutRoomForItsFlushStepsAside() {
        partition.configure("flush.messages", "1");
        partition.fill(1);
        cluster.operator().prefer(partition.id(), 2);
        cluster.run(1_000);
        // The batch fits, but the file with its new epoch does not.
        cluster.host(3)
                .disk()
                .inject((operation, path) -> operation == SimulatedDisk.Operation.WRITE
                                && path.toString().contains("leader-epoch")
                        ? Optional.of(new DiskFullException(path, null))
                        : Optional.empty());

        partition.append(partition.batch("key"));

        assertThat(partition.log(3).logEndOffset()).isEqualTo(2);
        cluster.runUntil(
                "the batch is committed", 15_000, () -> partition.log(2).highWatermark() == 2);
    }

    @Test
    void aHiddenProducerIsFoundAgainWhileWritesNeedTheReplica() {
        partition.configure("min.insync.replicas", "3");
        partition.fill(BATCHES - 4);
        partition.hideProducer(3);
        partition.awaitSound();
        assertThat(partition.log(3).truncations()).isZero();
        assertThat(partition.log(3).producers().producers())
                .isNotEmpty()
                .isEqualTo(partition.log(1).producers().producers());
    }

    @Test
    void aTailWithAnEpochThatTheLeaderNeverHadIsTruncatedWhileWritesNeedTheReplica() {
        partition.configure("min.insync.replicas", "3");
        partition.fill(BATCHES + 1);
        cluster.host(3).kill();
        cluster.log().expectFindings();
        Path last = partition.segments(3).getLast();
        for (RecordBatch batch : partition.files(3).batches(last)) {
            partition.files(3).flipBit(last, Byte.SIZE * (batch.position() + RecordBatch.LENGTH_PREFIX_SIZE + 2L));
        }
        partition.start(3);
        partition.awaitSound();
        assertThat(partition.log(3).truncations()).isPositive();
        assertThat(partition.log(3).cuts().files()).isEmpty();
        assertThat(partition.log(3).epochs().entries())
                .isEqualTo(partition.log(1).epochs().entries());
        assertThat(partition.offsets(3)).hasSize(BATCHES + 1);
    }

    @Test
    void aMoveWaitsForTheRepair() {
        partition.fill(BATCHES);
        cluster.log().expectFindings();
        Path segment = partition.segments(3).get(1);
        partition.files(3).write(segment, Arrays.copyOf(partition.files(3).copyOf(segment), 700));
        partition.awaitDamage(3);

        Path target = partition.move(3);

        partition.awaitSound();
        partition.await("the log has moved", () -> partition.log(3).folder().startsWith(target));
        assertThat(partition.offsets(3)).hasSize(BATCHES);
    }

    @Test
    @Tag("long")
    void shorterLogsFillTheHoleInTheLongest() {
        partition.fill(BATCHES);
        cluster.hosts().forEach(SimulatedHost::kill);
        partition.lose(1, 1);
        partition.segments(2).stream().skip(2).forEach(partition.files(2)::delete);
        partition.segments(3).forEach(partition.files(3)::delete);
        cluster.hosts().forEach(SimulatedHost::start);

        partition.awaitSound();

        assertThat(ScriptedPartition.ALL)
                .allMatch(node -> partition.offsets(node).size() == BATCHES);
    }

    @Test
    @Tag("long")
    void aSegmentThatIsRestoredOnOneReplicaRepairsTheOthers() {
        partition.fill(BATCHES);
        ScriptedPartition.ALL.forEach(node -> partition.flip(node, 1));
        ScriptedPartition.ALL.forEach(partition::awaitDamage);

        partition.restart(3, () -> {
            partition.flip(3, 1);
            partition.files(3).forgetDamage(partition.segments(3).getFirst().getParent());
        });

        partition.awaitSound();
        assertThat(ScriptedPartition.ALL)
                .allMatch(node -> partition.offsets(node).size() == BATCHES);
    }

    @Test
    @Tag("long")
    void aReaderPassesDamageAtTheEndByAnEmptyBatchAndThenWaits() {
        partition.configure("unclean.leader.election.enable", "true");
        partition.fill(BATCHES);
        ScriptedPartition.ALL.forEach(node -> partition.flip(node, 4));
        ScriptedPartition.ALL.forEach(partition::awaitDamage);
        List<RecordBatch> received = new ArrayList<>();
        cluster.runUntil("the damage is skipped", 600_000, () -> {
            FetchResponse.PartitionData answer =
                    partition.read(partition.state().leader(), BATCHES - 1);
            received.addAll(Records.batches(answer.records()));
            return answer.errorCode() == 0;
        });
        assertThat(received).singleElement().matches(batch -> batch.recordCount() == 0, "is empty");
        long askedMs = partition.nowMs();

        FetchResponse.PartitionData next =
                partition.read(partition.state().leader(), received.getFirst().nextOffset());

        assertThat(next.errorCode()).isZero();
        assertThat(partition.nowMs() - askedMs).isGreaterThanOrEqualTo(500);
    }
}
