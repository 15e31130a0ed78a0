package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.wire.api.ApiKey;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The controller waits for the logs of all replicas, and one report never arrives. */
@Tag("full")
class LostReportTest {
    private static final int SHORTEST_WAIT_MS = 10_000;

    @Test
    void aLostReportIsRepeatedWithinTheShortestWaitOfAnElection() {
        try (ScriptedPartition partition = new ScriptedPartition(1)) {
            SimulatedCluster cluster = partition.cluster;
            partition.fill(3);
            cluster.hosts().forEach(SimulatedHost::losePower);
            cluster.network().swallowNext(ApiKey.LOG_REPORTS);

            cluster.hosts().forEach(SimulatedHost::start);
            partition.await("a report is lost", () -> !cluster.network().isAboutToSwallow(ApiKey.LOG_REPORTS));
            cluster.run(1_000);
            assertThat(partition.state().hasLeader()).isFalse();

            cluster.runUntil(
                    "a replica leads",
                    SHORTEST_WAIT_MS - 1_000,
                    () -> partition.state().hasLeader());
        }
    }
}
