package io.ottla.compat.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Founding;
import io.ottla.compat.process.OttlaProcess;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.tool.ToolProcess;
import io.ottla.compat.tool.ToolResult;
import io.ottla.testkit.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kafka's Admin client makes a mistake on a busy topic. Then all nodes restart, and one stays down. An undelete brings back
 * each record and each committed offset.
 */
@Tag("long")
class UndeleteUnderLoadTest {
    private static final String TOPIC = "orders";
    private static final int PARTITIONS = 6;
    private static final Duration WITHIN = Duration.ofMinutes(5);

    @TempDir
    private Path folder;

    @Test
    void aDeletedTopicComesBack() {
        check(
                TOPIC,
                (admin, _) -> Clients.get(admin.deleteTopics(List.of(TOPIC)).all()));
    }

    @Test
    void theRecordsOfAMistypedRetentionComeBack() {
        check(TOPIC + "-restored", (admin, load) -> {
            var edit = new AlterConfigOp(new ConfigEntry("retention.ms", "168"), AlterConfigOp.OpType.SET);
            Clients.get(admin.incrementalAlterConfigs(
                            Map.of(new ConfigResource(ConfigResource.Type.TOPIC, TOPIC), List.of(edit)))
                    .all());
            int before = load.committed.size();
            Await.until(WITHIN, () -> "more records", () -> load.committed.size() > before + 1_000);
        });
    }

    private void check(String restored, BiConsumer<Admin, AccountedLoad> mistake) {
        try (ProcessCluster cluster = Clusters.replicated(folder)
                .set(OttlaProcess.DEFAULTS_KEY, "ottla")
                .set("auto.create.topics.enable", "false")
                .set("transaction.state.log.num.partitions", "3")
                .set("log.retention.check.interval.ms", "1000")
                .start()) {
            AccountedLoad load;
            try (Admin admin = cluster.admin()) {
                Topics.create(
                        admin, new NewTopic(TOPIC, PARTITIONS, (short) 3).configs(Map.of("segment.bytes", "1048576")));
                Topics.awaitKnown(cluster, List.of(TOPIC));
                try (AccountedLoad running = new AccountedLoad(cluster.bootstrap(), TOPIC, PARTITIONS)) {
                    Await.until(
                            WITHIN,
                            () -> "a busy topic",
                            () -> running.committed.size() > 6_000 && running.haveAllCommitted());
                    mistake.accept(admin, running);
                    load = running;
                }
            }
            if (!restored.equals(TOPIC)) {
                Await.until(WITHIN, () -> "an empty topic", () -> isEmpty(cluster));
            }
            cluster.kill(List.of(1, 2, 3));
            cluster.start(List.of(2, 3));

            List<String> undelete = List.of("topics", "undelete", TOPIC, "--bootstrap-server=" + cluster.bootstrap());
            ToolResult result = ToolProcess.run(Founding.BY_OTTLA.command(undelete), null, WITHIN);

            assertThat(result.exitCode()).as(result.toString()).isZero();
            checkRecords(cluster, restored, load);
            checkOffsets(cluster, restored, load);
        }
    }

    private static List<TopicPartition> partitionsOf(String topic) {
        return IntStream.range(0, PARTITIONS)
                .mapToObj(index -> new TopicPartition(topic, index))
                .toList();
    }

    private static boolean isEmpty(ProcessCluster cluster) {
        try (var consumer = Clients.consumer(cluster.bootstrap(), Map.of())) {
            return consumer.beginningOffsets(partitionsOf(TOPIC)).equals(consumer.endOffsets(partitionsOf(TOPIC)));
        }
    }

    private static void checkRecords(ProcessCluster cluster, String topic, AccountedLoad load) {
        Map<String, String> found = new HashMap<>();
        try (var consumer = Clients.consumer(cluster.bootstrap(), Map.of("isolation.level", "read_committed"))) {
            consumer.assign(partitionsOf(topic));
            consumer.seekToBeginning(partitionsOf(topic));
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitionsOf(topic));
            Await.until(WITHIN, () -> "all records", () -> {
                consumer.poll(Duration.ofMillis(100))
                        .forEach(record -> found.put(record.partition() + "@" + record.offset(), record.value()));
                return ends.keySet().stream().allMatch(name -> consumer.position(name) >= ends.get(name));
            });
        }
        found.values().removeIf(load.inDoubt::contains);
        assertThat(found.keySet()).hasSameSizeAs(load.committed.keySet());
        assertThat(found.equals(load.committed))
                .as("each record is at its offset")
                .isTrue();
    }

    private static void checkOffsets(ProcessCluster cluster, String topic, AccountedLoad load) {
        try (Admin admin = cluster.admin()) {
            for (String group : AccountedLoad.GROUPS) {
                var found =
                        Clients.ask(() -> admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata());
                for (TopicPartition name : partitionsOf(topic)) {
                    assertThat(found.get(name).offset())
                            .as("%s in %s", group, name)
                            .isIn(load.offsets.get(group).get(name.partition()));
                }
            }
        }
    }
}
