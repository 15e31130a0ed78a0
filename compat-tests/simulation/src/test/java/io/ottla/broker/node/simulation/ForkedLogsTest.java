package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two logs have different records at the same offsets, and those of the older leader epoch are committed. */
@Tag("full")
class ForkedLogsTest {
    private final ScriptedPartition partition = new ScriptedPartition(
            Long.getLong("ottla.seed", 1), node -> "\nreplica.high.watermark.checkpoint.interval.ms=3600000");
    private final SimulatedCluster cluster = partition.cluster;

    @AfterEach
    void close() {
        partition.close();
    }

    @Test
    void theCommittedSideWinsAfterAPowerFailureThatCostsTheLeaderItsLog() {
        cluster.network().separate(List.of(1), List.of(2, 3));
        cluster.network().separate(List.of(2), List.of(3));
        partition.append(partition.batch("committed"));
        elect(3);
        partition.append(partition.batch("never committed"));
        elect(1);
        losePower(3);
        cluster.network().mend();
        partition.await("the older record is committed", () -> partition.log(2).highWatermark() == 1);
        cluster.run(200);

        cluster.network().separate(List.of(1), List.of(2));
        losePower(2);
        partition.start(2);
        partition.await(
                "the leader is alone in sync", () -> partition.state().isr().size() == 1);
        losePower(1);
        partition.lose(1, 0);
        cluster.network().mend();
        ScriptedPartition.ALL.forEach(node -> cluster.host(node).start());
        partition.awaitSound();

        for (int node : ScriptedPartition.ALL) {
            assertThat(partition.keys(node)).as("node " + node).containsExactly("committed");
        }
    }

    private void elect(int node) {
        cluster.operator().prefer(partition.id(), node);
        partition.await("the lead has moved", () -> partition.state().leader() == node);
    }

    private void losePower(int node) {
        partition.segments(node).forEach(partition.files(node)::writeBack);
        cluster.host(node).losePower();
    }
}
