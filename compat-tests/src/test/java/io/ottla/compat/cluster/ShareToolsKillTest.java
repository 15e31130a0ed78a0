package io.ottla.compat.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.Target;
import io.ottla.compat.tool.ReferenceJvm;
import io.ottla.compat.tool.ReferenceTool;
import io.ottla.compat.tool.ToolResult;
import io.ottla.testkit.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kafka's three tools for share consumers read a topic, each in a group of its own. Meanwhile, each of three nodes is
 * killed in turn, and so is each leader and each coordinator.
 */
@Tag("long")
class ShareToolsKillTest {
    private static final String TOOLS = "org.apache.kafka.tools.";
    private static final String TOPIC = "jobs";
    private static final int PARTITIONS = 3;
    private static final int JOBS_OF_STEP = 300;
    private static final List<String> GROUPS = List.of("console", "verifiable", "performance");
    private static final Duration DONE_WITHIN = Duration.ofMinutes(3);

    private final List<Process> tools = new ArrayList<>();
    private final List<String> sent = new ArrayList<>();

    @TempDir
    private Path folder;

    @AfterEach
    void endTools() {
        tools.forEach(Process::destroyForcibly);
    }

    @Test
    void eachGroupFinishesAllJobs() throws Exception {
        try (ProcessCluster cluster = Clusters.startReplicated(folder);
                Admin admin = cluster.admin();
                var producer =
                        new KafkaProducer<>(cluster.connection(), new StringSerializer(), new StringSerializer())) {
            createQueues(cluster, admin);
            start(cluster, "console", "consumer.ConsoleShareConsumer", "--group");
            start(
                    cluster,
                    "verifiable",
                    "VerifiableShareConsumer",
                    "--verbose",
                    "--acknowledgement-mode=sync",
                    "--group-id");
            start(
                    cluster,
                    "performance",
                    "ShareConsumerPerformance",
                    "--num-records=1000000",
                    "--timeout=900000",
                    "--group");
            send(producer);
            awaitNoLag(admin);
            for (Target node : cluster.nodes()) {
                send(producer);
                node.kill();
                send(producer);
                awaitNoLag(admin);
                node.start();
                awaitAllInSync(admin);
            }

            assertThat(jobsOf("console")).containsAll(sent);
            assertThat(jobsOf("verifiable")).containsAll(sent);
            ToolResult described = ReferenceTool.run(
                    TOOLS + "consumer.group.ShareGroupCommand",
                    List.of("--bootstrap-server", cluster.bootstrap(), "--describe", "--all-groups"));
            assertThat(described.lines())
                    .as(described::toString)
                    .filteredOn(line -> line.matches("\\w+ +jobs +\\d +\\d+ +0 *"))
                    .hasSize(GROUPS.size() * PARTITIONS);
        }
    }

    private static void createQueues(ProcessCluster cluster, Admin admin) {
        Topics.create(admin, new NewTopic(TOPIC, PARTITIONS, (short) 3));
        Topics.awaitKnown(cluster, List.of(TOPIC));
        Map<TopicPartition, Long> starts = new HashMap<>();
        IntStream.range(0, PARTITIONS).forEach(partition -> starts.put(new TopicPartition(TOPIC, partition), 0L));
        GROUPS.forEach(group ->
                Clients.ask(() -> admin.alterShareGroupOffsets(group, starts).all()));
    }

    /** @param options the last one takes the name of the group */
    private void start(ProcessCluster cluster, String group, String tool, String... options) throws IOException {
        List<String> arguments = new ArrayList<>(List.of(options));
        arguments.addAll(List.of(group, "--topic", TOPIC, "--bootstrap-server", cluster.bootstrap()));
        tools.add(new ProcessBuilder(ReferenceJvm.QUICK.tool(TOOLS + tool, arguments))
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve(group).toFile())
                .start());
    }

    private void send(Producer<String, String> producer) {
        for (int i = 0; i < JOBS_OF_STEP; i++) {
            sent.add("job-" + sent.size());
            producer.send(new ProducerRecord<>(TOPIC, i % PARTITIONS, null, sent.getLast()));
        }
        producer.flush();
    }

    private void awaitNoLag(Admin admin) {
        for (String group : GROUPS) {
            Await.until(DONE_WITHIN, () -> group + " to finish " + sent.size() + " jobs", () -> {
                assertThat(tools).as("the tools of " + GROUPS).allMatch(Process::isAlive);
                var offsets =
                        Clients.ask(() -> admin.listShareGroupOffsets(Map.of(group, new ListShareGroupOffsetsSpec()))
                                .partitionsToOffsetInfo(group));
                return offsets.values().stream()
                                .filter(offset -> offset != null && offset.lag().equals(Optional.of(0L)))
                                .count()
                        == PARTITIONS;
            });
        }
    }

    private static void awaitAllInSync(Admin admin) {
        List<String> topics = List.of(TOPIC, "__consumer_offsets", "__share_group_state");
        Await.until(
                DONE_WITHIN,
                () -> "all replicas to be in sync",
                () -> Clients.ask(() -> admin.describeTopics(topics).allTopicNames()).values().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .allMatch(partition -> partition.isr().size() == 3));
    }

    private List<String> jobsOf(String group) throws IOException {
        return Pattern.compile("job-\\d+")
                .matcher(Files.readString(folder.resolve(group)))
                .results()
                .map(job -> job.group())
                .toList();
    }
}
