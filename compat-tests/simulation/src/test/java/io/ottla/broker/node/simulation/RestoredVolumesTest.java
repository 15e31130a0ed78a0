package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.driver.RolledBackVoter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * All volumes come back from snapshots. As with dedicated controllers, the partition lies on the brokers 4 and 5, which
 * have no vote.
 */
@Tag("long")
class RestoredVolumesTest {
    private static final List<Integer> VOTERS = List.of(1, 2, 3);
    private static final List<Integer> BROKERS = List.of(4, 5);

    @AutoClose
    private final ScriptedPartition partition = new ScriptedPartition(1);

    private final SimulatedCluster cluster = partition.cluster;
    private final Map<Integer, Map<Path, byte[]>> snapshots = new LinkedHashMap<>();

    @Test
    void logsThatAreNewerThanTheMetadataKeepTheirRecords() throws IOException {
        cluster.log().expectFindings();
        BROKERS.forEach(node -> cluster.grow());
        partition.await(
                "five brokers",
                () -> BROKERS.stream().allMatch(cluster.metadata().image().nodes()::isActive));
        partition.create(BROKERS);
        partition.fill(2);
        VOTERS.forEach(this::takeSnapshot);
        for (int leader : List.of(5, 4, 5, 4, 5, 4, 5)) {
            cluster.operator().prefer(partition.id(), leader);
            partition.await("node " + leader + " leads", () -> partition.state().leader() == leader);
            partition.fill(1);
        }
        takeSnapshot(4);
        partition.fill(1);
        takeSnapshot(5);

        restoreAll();
        partition.await("both replicas are in sync", this::areBothInSync);
        partition.fill(2);
        cluster.run(5_000);

        assertThat(partition.offsets(4)).hasSize(12).isEqualTo(partition.offsets(5));
        assertThat(partition.state().leaderEpoch()).isGreaterThan(7);
    }

    private void takeSnapshot(int node) {
        StoredFiles files = partition.files(node);
        Map<Path, byte[]> snapshot = new LinkedHashMap<>();
        files.below(StoredFiles.ROOT).forEach(file -> snapshot.put(file, files.copyOf(file)));
        snapshots.put(node, snapshot);
    }

    /** Puts the snapshots back, and does what {@code ottla repair rolled-back --all-nodes} does. */
    private void restoreAll() throws IOException {
        cluster.hosts().forEach(SimulatedHost::losePower);
        for (SimulatedHost host : cluster.hosts()) {
            StoredFiles files = host.files();
            files.in(StoredFiles.ROOT).forEach(files::delete);
            snapshots.get(host.id).forEach(files::write);
            files.in(StoredFiles.ROOT).forEach(files::markRolledBack);
            RolledBackVoter.noteLostDecisions(host.disk(), cluster.plan().metadataDir());
        }
        cluster.metadata().forgetHistory();
        cluster.hosts().forEach(SimulatedHost::start);
        partition.await(
                "all nodes serve",
                () -> cluster.running().stream()
                                .filter(SimulatedProcess::isServing)
                                .count()
                        == snapshots.size());
    }

    private boolean areBothInSync() {
        return partition.state().hasLeader() && partition.state().isr().size() == BROKERS.size();
    }
}
