package io.ottla.compat.budget;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.FolderOwner;
import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Founding;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetSettings;
import io.ottla.compat.tool.ToolProcess;
import io.ottla.compat.tool.ToolResult;
import io.ottla.testkit.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Ottla takes over a folder of Kafka with the heap that {@code move-check} advises. */
@Tag("long")
class HeapAdviceTest {
    private static final String SMALL_HEAP = "64m";
    private static final int GROUPS = 250;
    private static final int PRODUCERS = 2_400;

    @TempDir
    private Path folder;

    @Test
    void theAdvisedHeapHasRoomWhereTheRefusedOneHasNone() throws Exception {
        TargetSettings settings = TargetSettings.in(folder);
        String advised;
        try (Target kafka = FolderOwner.REFERENCE.create(settings)) {
            kafka.start();
            fill(kafka);
            String report = check(kafka, SMALL_HEAP, 1);
            assertThat(report)
                    .contains("groups: " + GROUPS, "offsets: " + GROUPS * Flood.PARTITIONS, "transactional ids: 1")
                    .containsPattern("producers: 60\\d{3},")
                    .doesNotContain("not all");
            advised = report.replaceFirst("(?s).*Set OTTLA_HEAP=(\\w+).*", "$1");
            assertThat(check(kafka, advised, 0)).contains("producers: 60000,");
            kafka.stop();
        }

        assertThat(newGroup(settings.withOttlaHeap(SMALL_HEAP))).containsExactly(Errors.POLICY_VIOLATION);
        assertThat(newGroup(settings.withOttlaHeap(advised))).containsExactly(Errors.NONE);
    }

    private static void fill(Target target) throws IOException {
        Clients.createTopic(target, Flood.TOPIC, Flood.PARTITIONS, Map.of());
        try (Producer<String, String> producer = Clients.producer(target, Map.of("transactional.id", "one"))) {
            producer.initTransactions();
        }
        var offsets = IntStream.range(0, Flood.PARTITIONS)
                .boxed()
                .collect(Collectors.toMap(
                        index -> new TopicPartition(Flood.TOPIC, index),
                        index -> new OffsetAndMetadata(0, "m".repeat(2_500))));
        try (Admin admin = Clients.admin(target);
                FloodClient client = new FloodClient(target, Uuid.ZERO_UUID)) {
            IntStream.range(0, GROUPS)
                    .forEach(group -> Clients.ask(() -> admin.alterConsumerGroupOffsets("group-" + group, offsets)
                            .all()));
            IntStream.range(0, PRODUCERS).forEach(id -> Flood.PRODUCERS.step(client, id));
        }
    }

    private String check(Target target, String heap, int exitCode) {
        List<String> command = new ArrayList<>(List.of("env", "OTTLA_HEAP=" + heap));
        command.addAll(Founding.BY_OTTLA.command(List.of(
                "move-check",
                "--bootstrap-server=" + target.bootstrap(),
                "--config=" + folder.resolve("server.properties"))));
        ToolResult result = ToolProcess.run(command, null, Duration.ofMinutes(3));
        assertThat(result.exitCode()).as(result.toString()).isEqualTo(exitCode);
        return result.text();
    }

    private static Set<Errors> newGroup(TargetSettings settings) throws Exception {
        try (Target ottla = FolderOwner.OTTLA.create(settings)) {
            ottla.start();
            try (Admin admin = Clients.admin(ottla);
                    FloodClient client = new FloodClient(ottla, Uuid.ZERO_UUID)) {
                Await.until(() -> Clients.ask(() -> admin.listGroups().all()).size() == GROUPS);
                return Flood.GROUPS_WITH_OFFSETS.step(client, 0).errorCounts().keySet();
            }
        }
    }
}
