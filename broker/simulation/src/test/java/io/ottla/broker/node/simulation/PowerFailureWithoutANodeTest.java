package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Guarantee;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The nodes 1 and 2 lose power while node 3 is away. The partition waits only if node 3 may have more records. */
@Tag("long")
@Guarantee("absent-replica")
class PowerFailureWithoutANodeTest {
    private static final int LONG_WAIT_MS = 400_000;

    private final ScriptedPartition partition = new ScriptedPartition(1);
    private final SimulatedCluster cluster = partition.cluster;

    @BeforeEach
    void fill() {
        cluster.log().expectFindings();
        partition.fill(4);
    }

    @AfterEach
    void close() {
        partition.close();
    }

    @Test
    void anIdleLogIsEnoughAfterTwoPowerFailures() {
        killThirdAndSettle();
        failPower(1, 2);
        failPower(1, 2);

        awaitLeader();
        assertThat(partition.offsets(partition.state().leader())).hasSize(4);
    }

    @Test
    void oneOfTwoReplicasIsEnough() {
        partition.create(List.of(1, 3));
        partition.configure("min.insync.replicas", "1");
        partition.fill(4);
        killThirdAndSettle();
        partition.fill(1);
        failPower(1);

        awaitLeader();
        assertThat(partition.offsets(1)).hasSizeGreaterThanOrEqualTo(4);
    }

    @Test
    void logsThatEndBeforeTheAbsentOneWait() {
        killThirdAndSettle();
        cluster.hosts().forEach(SimulatedHost::kill);
        new LostEnds(cluster).cut(partition.id(), 3, List.of(cluster.host(1), cluster.host(2)));
        failPower(1, 2);
        cluster.run(LONG_WAIT_MS);
        assertThat(partition.state().hasLeader()).isFalse();

        partition.start(3);
        partition.awaitSound();
        assertThat(partition.offsets(1)).hasSize(4);
    }

    @Test
    void aFencedNodeCopiesNothing() {
        cluster.network().separate(List.of(3, -3), List.of(-1, -2));
        cluster.network().separate(List.of(3), List.of(-3));
        partition.await("node 3 is fenced", () -> !isThirdActive());
        cluster.run(AbsentNode.SETTLES_MS);
        partition.fill(1);
        cluster.run(AbsentNode.SETTLES_MS);

        assertThat(partition.offsets(3)).hasSize(4);
    }

    private void killThirdAndSettle() {
        cluster.host(3).kill();
        partition.await("node 3 is fenced", () -> !isThirdActive());
        cluster.run(AbsentNode.SETTLES_MS);
    }

    private boolean isThirdActive() {
        return cluster.metadata().image().nodes().isActive(3);
    }

    private void failPower(Integer... nodes) {
        List.of(nodes).forEach(node -> cluster.host(node).losePower());
        List.of(nodes).forEach(node -> cluster.host(node).start());
        List.of(nodes).forEach(partition::start);
    }

    private void awaitLeader() {
        cluster.run(1_000);
        cluster.runUntil(
                "a node leads",
                AbsentNode.SERVES_WITHIN_MS,
                () -> partition.state().hasLeader());
    }
}
