package io.ottla.compat.accidents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ottla.compat.process.TargetKind;
import io.ottla.testkit.Guarantee;
import io.ottla.testkit.SmallDisk;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Updates of five keys fill the disks of all nodes, within one segment. */
@Tag("long")
@Guarantee("full-disks")
class FullOfUpdatesTest {
    private static final String TOPIC = "updates";
    private static final String LAG = "min.compaction.lag.ms";
    private static final int ROOM_BYTES = 30 << 20;
    private static final int VALUE_BYTES = 50_000;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void theAdviceOfStatusLetsCompactionFreeThem() throws Exception {
        try (ThreeNodes nodes = new ThreeNodes(TargetKind.OTTLA, folder, Duration.ofSeconds(100))) {
            assumeTrue(nodes.cluster().mountDisks(node -> SmallDisk.mount(node, 2L * ROOM_BYTES)), SmallDisk.MISSING);
            for (int id = 1; id <= 3; id++) {
                nodes.configure(id, nodes.node(id).settings().with("log.cleaner.backoff.ms", "2000"));
            }
            nodes.found();
            NewTopic topic =
                    new NewTopic(TOPIC, 1, (short) 3).configs(Map.of("cleanup.policy", "compact", LAG, "3600000"));
            nodes.admin().createTopics(List.of(topic)).all().get();
            nodes.patience()
                    .await("full disks", () -> !update(nodes, ROOM_BYTES) && leastRoom(nodes) < ROOM_BYTES / 10);
            StatusAnswer status = nodes.terminal().status();

            nodes.admin()
                    .incrementalAlterConfigs(Map.of(
                            new ConfigResource(ConfigResource.Type.TOPIC, TOPIC),
                            List.of(new AlterConfigOp(new ConfigEntry(LAG, "0"), AlterConfigOp.OpType.SET))))
                    .all()
                    .get();

            nodes.patience().await("more updates", () -> update(nodes, ROOM_BYTES / 10));
            nodes.patience().await("room on all disks", () -> leastRoom(nodes) > ROOM_BYTES);
            nodes.awaitInSync();
            assertThat(status.text()).contains("disk-full", TOPIC, LAG);
            assertThat(nodes.numbers().read().missing()).isZero();
        }
    }

    private static long leastRoom(ThreeNodes nodes) {
        return IntStream.of(1, 2, 3)
                .mapToLong(id -> nodes.disk(id).folder().toFile().getUsableSpace())
                .min()
                .orElseThrow();
    }

    /** Returns false at the first refusal. */
    private static boolean update(ThreeNodes nodes, int bytes) throws InterruptedException {
        try (Producer<Long, byte[]> producer = nodes.numbers()
                .producer(Map.of("linger.ms", 0, "request.timeout.ms", 5_000, "delivery.timeout.ms", 8_000))) {
            for (long i = 0; i < bytes / VALUE_BYTES; i++) {
                producer.send(new ProducerRecord<>(TOPIC, i % 5, new byte[VALUE_BYTES]))
                        .get();
            }
            return true;
        } catch (ExecutionException refused) {
            return false;
        }
    }
}
