package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.wire.api.ErrorCode;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Node 1 loses a segment that begins with a tombstone. The others have applied and removed that, and lose the rest. */
@Tag("full")
class LostTombstoneTest {
    private static final String KEY = "deleted key";
    private static final long TOMBSTONE_OFFSET = 3;
    private static final List<Integer> OTHERS = List.of(2, 3);
    private static final int PATIENCE_S = 2_400;

    private final ScriptedPartition partition = new ScriptedPartition(1);
    private final SimulatedCluster cluster = partition.cluster;

    @AfterEach
    void close() {
        partition.close();
    }

    @Test
    void aTombstoneThatAnotherReplicaHasAppliedIsNotGivenUp() {
        compactWithoutTheFirstNode();
        partition.lose(1, 1);
        OTHERS.forEach(this::damageTheRest);
        partition.start(1);
        cluster.network().advance(40_000);
        advanceUntil(() -> partition.state().leader() != 1);
        advanceUntil(() -> {
            cluster.operator().prefer(partition.id(), 1);
            return partition.state().leader() == 1;
        });

        partition.configure("unclean.leader.election.enable", "true");
        cluster.run(800);

        assertThat(partition.read(1, TOMBSTONE_OFFSET).errorCode()).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR.code());
        advanceUntil(() -> ScriptedPartition.ALL.stream()
                .noneMatch(node -> partition.log(node).health().isDamaged()));
        partition.awaitSound();
        assertThat(partition.keys(1))
                .doesNotContain(KEY)
                .isEqualTo(partition.keys(2))
                .isEqualTo(partition.keys(3));
    }

    @Test
    void aLeaderThatDoubtsItsTombstonesLeavesTheRepairToAFollowerWithTheSameDamage() {
        partition.fill(9);
        KeyedWriter.COMPACTED.forEach(partition::configure);
        partition.onLeader(log -> log.compactor().marks().raiseRemoved(Integer.MAX_VALUE));

        ScriptedPartition.ALL.forEach(this::damageTheRest);
        ScriptedPartition.ALL.forEach(partition::awaitDamage);
        cluster.run(20_000);

        assertThat(partition.state().leader()).isIn(OTHERS);
        assertThat(partition.state().leaderEpoch()).isOne();
    }

    private void compactWithoutTheFirstNode() {
        partition.append(partition.batch(KEY));
        partition.fill(2);
        partition.append(partition.tombstone(KEY));
        partition.fill(6);
        assertThat(partition.segments(1).get(1).toString()).endsWith(TOMBSTONE_OFFSET + ".log");
        cluster.host(1).kill();
        cluster.run(5_000);
        KeyedWriter.COMPACTED.forEach(partition::configure);
        partition.await("the tombstone is removed", () -> {
            partition.fill(1);
            cluster.run(500);
            return OTHERS.stream().noneMatch(node -> partition.offsets(node).contains(TOMBSTONE_OFFSET));
        });
    }

    private void damageTheRest(int node) {
        List.of(0, 1).forEach(batch -> partition.flip(node, 1, batch));
        partition.log(node).coldReads().distrust();
    }

    /** Lets time pass without clients, which is quicker. */
    private void advanceUntil(BooleanSupplier condition) {
        for (int second = 0; !condition.getAsBoolean(); second++) {
            assertThat(second).as("the seconds waited").isLessThan(PATIENCE_S);
            cluster.network().advance(1_000);
            cluster.step(1);
        }
    }
}
