package io.ottla.compat.accidents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ottla.compat.process.ClusterBuilder;
import io.ottla.compat.process.OttlaProcess;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.TargetKind;
import io.ottla.testkit.Guarantee;
import io.ottla.testkit.SmallDisk;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Node 1 is upgraded, and node 3 still runs 1.2.0, which obeys no notes about absent replicas. Node 2 is stopped for its
 * turn, and so flushes its records. Then the nodes 1 and 3 lose power on ext4, and with it these records.
 *
 * <p>Node 1 is the only controller, so that the release under test decides the elections.
 */
@Tag("long")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@EnabledIfSystemProperty(named = PowerCutDuringUpgradeTest.OLDER_HOME, matches = ".+")
@Guarantee("durability")
class PowerCutDuringUpgradeTest {
    static final String OLDER_HOME = "ottla.older.home";

    /** Longer than each wait after which the controller elects without a replica. */
    private static final Patience PAST_ALL_WAITS = new Patience(Duration.ofSeconds(40));

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @Test
    void thePartitionsWaitForTheStoppedNodeAndKeepItsRecords() throws Exception {
        try (ThreeNodes nodes = new ThreeNodes(halfUpgraded(), folder, Duration.ofMinutes(2))) {
            assumeTrue(nodes.mountDisks(), SmallDisk.MISSING);
            nodes.found();
            nodes.numbers().write(50);
            nodes.stop(2);
            nodes.awaitInSync();
            nodes.cutPower(1, 3);
            nodes.start(1, 3);

            Path controllerLog = nodes.node(1).logFile();
            nodes.patience()
                    .await(
                            "the controller's warning",
                            () -> Files.readString(controllerLog).contains("wait for the logs of the brokers [2]"));
            boolean hasElected = PAST_ALL_WAITS.time(() -> hasAnyLeader(nodes)).isPresent();
            StatusAnswer whileWaiting = nodes.terminal().status();
            nodes.start(2);
            nodes.awaitRepair();

            assertThat(nodes.numbers().read().missing()).as("lost records").isZero();
            assertThat(hasElected).as("an election without node 2").isFalse();
            assertThat(whileWaiting.finding("no-leader").orElseThrow().cause())
                    .contains("The election waits for broker 2");
        }
    }

    private ClusterBuilder halfUpgraded() {
        Path olderHome = Path.of(System.getProperty(OLDER_HOME));
        return ProcessCluster.in(folder)
                .controllers(1)
                .program(
                        node -> node.nodeId() == 1 ? TargetKind.OTTLA.create(node) : new OttlaProcess(node, olderHome));
    }

    private static boolean hasAnyLeader(ThreeNodes nodes) throws ExecutionException, InterruptedException {
        return nodes.admin().describeTopics(List.of(Numbers.TOPIC)).allTopicNames().get().values().stream()
                .flatMap(topic -> topic.partitions().stream())
                .anyMatch(partition ->
                        partition.leader() != null && !partition.leader().isEmpty());
    }
}
