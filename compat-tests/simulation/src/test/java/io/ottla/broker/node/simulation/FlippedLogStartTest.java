package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A faulty network card changes the log start offset in a leader's responses to its followers. */
class FlippedLogStartTest {
    private static final int BATCHES = 20;

    /** A follower that deleted its records would stay in sync. Once it led, the other replicas would delete theirs. */
    @ParameterizedTest
    @EnumSource(BitFlip.Bits.class)
    void noReplicaDeletesRecordsAlsoAfterAFollowerHasLed(BitFlip.Bits bits) {
        try (ScriptedPartition partition = new ScriptedPartition(1)) {
            partition.fill(BATCHES);
            BitFlips flips = partition.cluster.flips();
            flips.begin(new BitFlip(BitFlip.Traffic.REPLICATION, ResponseField.LOG_START, bits));
            partition.fill(BATCHES);
            partition.cluster.network().heal();
            assertThat(flips.count()).as("the flipped bits").isGreaterThan(3);

            for (int leader : List.of(2, 3, 1)) {
                partition.awaitSound();
                partition.await("node " + leader + " leads", () -> {
                    partition.cluster.operator().prefer(partition.id(), leader);
                    return partition.state().leader() == leader;
                });
                partition.fill(1);
            }
            partition.cluster.run(5_000);

            for (int node : ScriptedPartition.ALL) {
                assertThat(partition.log(node).logStartOffset())
                        .as("the log start offset of node %d", node)
                        .isZero();
                assertThat(partition.offsets(node)).hasSize(2 * BATCHES + 3);
            }
        }
    }
}
