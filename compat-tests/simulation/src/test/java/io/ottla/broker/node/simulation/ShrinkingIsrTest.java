package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.disk.DiskFullException;
import io.ottla.storage.disk.sim.SimulatedDisk;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The logs tell why a replica has left the ISR. */
@Tag("full")
class ShrinkingIsrTest {
    private final ScriptedPartition partition = new ScriptedPartition(1);
    private final SimulatedCluster cluster = partition.cluster;
    private final List<String> warnings = cluster.log().collectWarnings();
    private final List<String> notes = cluster.log().collectNotes();

    @AfterEach
    void close() {
        partition.close();
    }

    private boolean tells(int node, String reason) {
        return notes.stream()
                .anyMatch(line -> line.startsWith(node + " Broker 2 has left the ISR") && line.contains(reason));
    }

    private void awaitReason(String reason) {
        partition.await(
                "the leader and the controller log: " + reason,
                () -> tells(1, reason)
                        && cluster.operator()
                                .activeController()
                                .filter(node -> tells(node.id, reason))
                                .isPresent());
    }

    @Test
    void aKilledBrokerGivesOneLineForAllItsPartitions() {
        cluster.operator().createTopic("many", 30);
        cluster.run(1_000);
        cluster.host(2).kill();
        awaitReason("fenced");
        assertThat(notes)
                .filteredOn(line -> line.startsWith("1 Broker 2 has left"))
                .hasSize(1);
    }

    @Test
    void aFullDiskIsToldFromAReassignment() {
        partition.fill(6);
        Path folder = partition.log(2).folder();
        cluster.host(2)
                .disk()
                .inject((operation, path) -> operation == SimulatedDisk.Operation.WRITE && path.startsWith(folder)
                        ? Optional.of(new DiskFullException(path, null))
                        : Optional.empty());
        partition.fill(1);
        awaitReason("stepped aside");
        cluster.host(2).disk().heal();
        partition.awaitSound();
        cluster.operator().reassign(partition.id(), List.of(1, 3));
        awaitReason("reassignment");
    }

    @Test
    void aLeaderWarnsOfAFollowerThatLagsAndOfTheWritesThatItThenRefuses() {
        partition.create(List.of(1, 2));
        cluster.network().cut(2, 1);
        partition.fill(1);
        awaitReason("lags");
        assertThat(warnings).anyMatch(line -> line.contains("broker 2 has not caught up"));

        SimulatedProcess leader = partition.node(1);
        var wiring = leader.service()
                .orElseThrow()
                .partitions()
                .wiringOf(partition.id().name());
        for (int i = 0; i < 3; i++) {
            wiring.shard()
                    .sendEvenIfFull(turn -> wiring.appends()
                            .append(
                                    leader.partition(partition.id()),
                                    partition.batch("key").build(),
                                    0,
                                    (short) -1,
                                    turn,
                                    reply -> {}));
        }
        leader.wake();
        cluster.run(100);
        assertThat(warnings)
                .filteredOn(line -> line.contains("NOT_ENOUGH_REPLICAS"))
                .hasSize(1);
    }
}
