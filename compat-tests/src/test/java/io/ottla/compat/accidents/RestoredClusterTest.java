package io.ottla.compat.accidents;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.process.TargetKind;
import io.ottla.compat.tool.ToolResult;
import io.ottla.testkit.Guarantee;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** All volumes come back from snapshots of different moments. Only the snapshot of node 3 has the newest changes. */
@Tag("long")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Guarantee("durable-metadata")
class RestoredClusterTest {
    private static final String LATE_TOPIC = "late";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @Test
    void theClusterGoesOnFromTheNewestSnapshotAlthoughItsNodeStartsLast() throws Exception {
        try (ThreeNodes nodes = new ThreeNodes(TargetKind.OTTLA, folder, Duration.ofMinutes(2))) {
            nodes.found();
            takeSnapshot(nodes, 1);
            takeSnapshot(nodes, 2);
            createLateTopic(nodes);
            nodes.numbers().write(50);
            takeSnapshot(nodes, 3);
            nodes.kill(1, 2, 3);
            for (int id : List.of(1, 2, 3)) {
                restore(nodes, id);
            }

            nodes.launch(1, 2);
            nodes.patience()
                    .await(
                            "the nodes 1 and 2 to elect a controller, or to wait for node 3",
                            () -> waitsForThird(nodes)
                                    || nodes.admin().listTopics().names().get() != null);
            nodes.start(3);

            nodes.awaitRepair();
            assertThat(nodes.admin().listTopics().names().get()).contains(LATE_TOPIC);
            assertThat(nodes.numbers().read().missing()).as("lost records").isZero();
            assertThat(nodes.numbers().timeToWrite()).isPresent();
        }
    }

    private static void createLateTopic(ThreeNodes nodes) throws Exception {
        nodes.awaitInSync();
        nodes.admin()
                .createTopics(List.of(new NewTopic(LATE_TOPIC, 1, (short) 3)))
                .all()
                .get();
        Path log = nodes.node(3).dataFolder().resolve(LATE_TOPIC + "-0");
        nodes.patience().await("node 3 to know the topic", () -> Files.exists(log));
    }

    private void takeSnapshot(ThreeNodes nodes, int id) throws IOException, InterruptedException {
        nodes.node(id).signal("STOP");
        run(nodes, "cp -a '" + nodes.node(id).dataFolder() + "' '" + snapshotOf(id) + "'");
        nodes.node(id).signal("CONT");
    }

    private void restore(ThreeNodes nodes, int id) throws IOException {
        Path logDirectory = nodes.node(id).dataFolder();
        nodes.lose(logDirectory);
        Files.move(snapshotOf(id), logDirectory);
        run(nodes, "ottla repair rolled-back --all-nodes '" + logDirectory + "'");
    }

    private Path snapshotOf(int id) {
        return folder.resolve("snapshot-" + id);
    }

    private static boolean waitsForThird(ThreeNodes nodes) throws IOException {
        return Files.readString(nodes.node(1).logFile()).contains("votes only when it has heard the voters [3]");
    }

    private static void run(ThreeNodes nodes, String line) {
        ToolResult result = nodes.terminal().run(line);
        assertThat(result.exitCode()).as("%s: %s", line, result).isZero();
    }
}
