package io.ottla.compat.accidents;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.process.TargetKind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A broker stands still for less than its session, and has the only replica of a topic. */
@Tag("long")
class BriefPauseTest {
    private static final TopicPartition SINGLE = new TopicPartition("single", 0);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @Test
    void itHandsOverOnlyWhatOthersCanTake() throws Exception {
        try (ThreeNodes nodes = new ThreeNodes(TargetKind.OTTLA, folder, Duration.ofSeconds(150))) {
            nodes.found();
            int controller = nodes.activeController();
            int paused = controller % 3 + 1;
            TopicPartition replicated = Numbers.PARTITIONS.get(paused - 1);
            nodes.admin()
                    .createTopics(List.of(new NewTopic(SINGLE.topic(), Map.of(0, List.of(paused)))))
                    .all()
                    .get();
            nodes.patience().await("a leader", () -> leaderEpoch(nodes, SINGLE) == 0);

            nodes.node(paused).signal("STOP");
            nodes.patience()
                    .await(
                            "the suspicion",
                            () -> Files.readString(nodes.node(controller).logFile())
                                    .contains("Broker " + paused + " sent no heartbeat"));
            nodes.node(paused).signal("CONT");

            nodes.patience().await("another leader", () -> leaderEpoch(nodes, replicated) > 0);
            assertThat(nodes.numbers().timeToWrite()).isPresent();
            assertThat(leaderEpoch(nodes, SINGLE)).isZero();
        }
    }

    private static int leaderEpoch(ThreeNodes nodes, TopicPartition partition)
            throws ExecutionException, InterruptedException {
        return nodes.admin()
                .listOffsets(Map.of(partition, OffsetSpec.latest()))
                .partitionResult(partition)
                .get()
                .leaderEpoch()
                .orElse(-1);
    }
}
