package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.testkit.Guarantee;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Replicas that all suspect themselves at once, or wrongly, do not stop their partition. */
@Tag("full")
@Guarantee("false-alarms")
class NeedlessAbsenceTest {
    private final ScriptedPartition partition = new ScriptedPartition(Long.getLong("ottla.seed", 1));
    private final SimulatedCluster cluster = partition.cluster;

    @AfterEach
    void close() {
        partition.close();
    }

    @Test
    void followersThatLeaveUnawareOfEachOtherDoNotStopWrites() {
        int late = cluster.operator().activeController().orElseThrow().id == 3 ? 2 : 3;
        partition.create(List.of(1, 5 - late, late));
        partition.fill(11);
        partition.flip(2, 1);
        partition.flip(3, 1);
        partition.awaitDamage(2);
        partition.awaitDamage(3);
        partition.node(late).threads().slowMetadata(2_500);
        partition.await("both are repaired", () -> {
            assertThat(partition.state().isr().size()).isGreaterThan(1);
            return partition.offsets(2).size() == 11 && partition.offsets(3).size() == 11;
        });
    }

    @Test
    void aReadErrorOfAllReplicasLeavesNoDamageOnceItHasPassed() {
        partition.fill(11);
        cluster.log().expectFindings();
        for (int node : ScriptedPartition.ALL) {
            var segment = partition.segments(node).get(1);
            cluster.host(node)
                    .disk()
                    .inject((operation, path) -> operation == SimulatedDisk.Operation.READ && path.equals(segment)
                            ? Optional.of(new IOException("Input/output error"))
                            : Optional.empty());
        }
        ScriptedPartition.ALL.forEach(partition::awaitDamage);
        cluster.run(15_000);
        assertThat(partition.log(1).health().isDamaged()).isTrue();
        cluster.hosts().forEach(host -> host.disk().heal());
        partition.restart(3, () -> {});
        partition.awaitSound();
        assertThat(partition.read(partition.state().leader(), 3).errorCode()).isZero();
    }
}
