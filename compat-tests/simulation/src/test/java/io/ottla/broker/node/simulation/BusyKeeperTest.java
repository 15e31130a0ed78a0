package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.partition.Partition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Leaders change while the brokers create or delete the logs of a large topic, which takes them many seconds. */
@Tag("full")
class BusyKeeperTest {
    private static final int PARTITIONS = 60;
    private static final int WRITE_MS = 200;

    private final SimulatedCluster cluster =
            new SimulatedCluster(new ClusterPlan(Pace.USUAL, 3, 2, Set.of()), new SplittableRandom(1));
    private PartitionId old;

    @BeforeEach
    void beginToCreateALargeTopic() {
        cluster.found();
        cluster.run(1_000);
        old = cluster.metadata().partitions().getFirst();
        cluster.running()
                .forEach(node ->
                        node.threads().speed.set(cluster.plan().logDirs().getFirst(), WRITE_MS));
        cluster.operator().createTopic("large", PARTITIONS, 3, Map.of());
        cluster.run(500);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void anOldTopicTakesWritesSoonAfterItsLeaderHasDied() {
        cluster.host(cluster.metadata().of(old).leader()).kill();

        cluster.runUntil("writes go on", 5_000, cluster.clients().progress(SimulatedWriter.class));

        assertThat(cluster.running()).allMatch(this::isStillCreating);
    }

    @Test
    void aTruncationIsStoredBetweenTwoNewLogs() {
        SimulatedProcess node = cluster.running().getFirst();
        Partition partition = node.partition(old);
        List<String> events = new ArrayList<>();

        node.service().orElseThrow().storeRecoveryPoint(partition, () -> events.add("stored"));

        cluster.runUntil("the offsets are stored", 2_000, () -> !events.isEmpty());
        assertThat(isStillCreating(node)).isTrue();
    }

    /** Otherwise, the consumers of a new topic of the same name would get its records. */
    @Test
    void aDeletedTopicLeavesTheShardsAtOnce() {
        cluster.clients().stopWriting();

        cluster.operator().deleteTopic(old.topic());

        cluster.runUntil(
                "no shard has the partition",
                2_000,
                () -> cluster.running().stream().allMatch(node -> node.partition(old) == null));
        assertThat(cluster.running()).allMatch(this::isStillCreating);
    }

    private boolean isStillCreating(SimulatedProcess node) {
        return cluster.metadata().partitions().stream().anyMatch(id -> node.partition(id) == null);
    }
}
