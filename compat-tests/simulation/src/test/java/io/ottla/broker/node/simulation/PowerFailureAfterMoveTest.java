package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.partition.Partition;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A move removes the leader while a producer writes, and then the power fails. The cluster's checks notice any loss. */
@Tag("full")
class PowerFailureAfterMoveTest {
    private SimulatedCluster cluster;
    private PartitionId id;

    @AfterEach
    void close() {
        cluster.close();
    }

    private static List<Integer> nodes(String ids) {
        return Stream.of(ids.split(" ")).map(Integer::valueOf).toList();
    }

    private void write(String replicas, long seed) {
        cluster = new SimulatedCluster(
                new ClusterPlan(Pace.USUAL, 4, ClusterPlan.NOT_SET, Set.of()), new SplittableRandom(seed));
        cluster.start();
        cluster.operator().createTopic(ClusterClients.PLAIN, nodes(replicas));
        cluster.run(1_000);
        id = cluster.metadata().partitions().getFirst();
    }

    private Partition on(int node) {
        return cluster.running(node).orElseThrow().partition(id);
    }

    @ParameterizedTest
    @CsvSource({"1, 2, 2", "1, 2, 3", "1 2 3, 2 3 4, 2", "1 2 3, 2 3, 2"})
    void aRemainingReplicaHasFlushedAllAcknowledgedRecords(String from, String to, long seed) {
        write(from, seed);
        SimulatedWriter writer = new SimulatedWriter(cluster, id);
        cluster.operator().reassign(id, nodes(to));
        long committedOffset = 0;
        for (int step = 0; cluster.metadata().of(id).replicas().contains(1); step++) {
            assertThat(step).isLessThan(10_000);
            committedOffset = on(1).highWatermark();
            writer.step();
            cluster.step(1);
        }
        List<Long> flushedOffsets =
                nodes(to).stream().map(node -> on(node).log().recoveryPoint()).toList();

        cluster.clients().stopWriting();
        cluster.hosts().forEach(SimulatedHost::losePower);
        cluster.hosts().forEach(SimulatedHost::start);
        cluster.run(15_000);

        assertThat(committedOffset).isPositive().isLessThanOrEqualTo(Collections.max(flushedOffsets));
        assertThat(on(cluster.metadata().of(id).leader()).log().logEndOffset()).isGreaterThanOrEqualTo(committedOffset);
    }
}
