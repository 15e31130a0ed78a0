package io.ottla.compat.accidents;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.process.TargetKind;
import io.ottla.compat.tool.ToolResult;
import io.ottla.testkit.Guarantee;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** An operator follows the advice for a hole while a node is away. No record outside the hole is lost. */
@Tag("long")
@Guarantee("given-up-range")
class GivenUpRecordsTest {
    private static final String TOPIC = "orders";
    private static final TopicPartition DAMAGED = new TopicPartition(TOPIC, 0);
    private static final TopicPartition INTACT = new TopicPartition(TOPIC, 1);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    private ThreeNodes nodes;

    @BeforeEach
    void prepare() {
        nodes = new ThreeNodes(TargetKind.OTTLA, folder, Duration.ofMinutes(3));
    }

    @AfterEach
    void close() {
        nodes.close();
    }

    @Test
    void theIntactPartitionKeepsItsRecordsIfItsLeaderFailsAndTheAbsentNodeReturnsFirst() throws Exception {
        nodes.found();
        NewTopic topic = new NewTopic(TOPIC, Map.of(0, List.of(1, 3), 1, List.of(2, 3)))
                .configs(Map.of("min.insync.replicas", "1"));
        nodes.admin().createTopics(List.of(topic)).all().get();
        write(100);
        nodes.stop(3);
        write(100);
        nodes.stop(1);
        int batchBytes = nodes.log(1, DAMAGED).batches().limit() / 200;
        for (int later : List.of(0, 1, 150)) {
            nodes.log(1, DAMAGED).flipBit(StoredLog.RECORDS_AT + later * batchBytes);
        }
        nodes.start(1);

        followAdvice();
        assertThat(read(DAMAGED)).hasSize(197).doesNotContain(1L, 2L, 151L);
        nodes.stop(2);
        nodes.start(3);
        nodes.patience()
                .await(
                        "node 3 to copy",
                        () -> nodes.log(3, DAMAGED).batches().limit()
                                >= nodes.log(1, DAMAGED).batches().limit());
        nodes.patience()
                .await(
                        "the intact partition to wait for node 2",
                        () -> nodes.terminal()
                                .status()
                                .finding("no-leader")
                                .filter(found -> found.names(2))
                                .isPresent());
        assertThat(allowsUncleanElections())
                .as("an election that could still come")
                .isFalse();
        nodes.start(2);
        nodes.patience().await("both replicas to be in sync", () -> inSync(INTACT) == 2);

        assertThat(read(INTACT)).hasSize(200);
        assertThat(read(DAMAGED)).hasSizeBetween(197, 199);
    }

    @Test
    void theAdviceAlsoWorksForASingleReplica() throws Exception {
        nodes.found();
        NewTopic topic =
                new NewTopic(TOPIC, Map.of(0, List.of(1), 1, List.of(2))).configs(Map.of("min.insync.replicas", "1"));
        nodes.admin().createTopics(List.of(topic)).all().get();
        write(20);
        nodes.stop(1);
        nodes.log(1, DAMAGED).flipBit(StoredLog.RECORDS_AT);
        nodes.start(1);

        String line = nodes.commandForDamageIn(DAMAGED);
        assertThat(nodes.terminal().run(line).text()).contains("can get another outcome", "with --offsets 1-1");
        ToolResult done = nodes.terminal().run(line + " --offsets 1-1");

        assertThat(done.exitCode()).as(done.toString()).isZero();
        assertThat(read(DAMAGED)).hasSize(19).doesNotContain(1L);
        nodes.patience()
                .await(
                        "the finding to go",
                        () -> nodes.terminal()
                                .status()
                                .finding("replica-damaged")
                                .isEmpty());
    }

    /** Runs the command that {@code ottla status} prints, and then the one that this command advises. */
    private void followAdvice() throws InterruptedException {
        String line = nodes.commandForDamageIn(DAMAGED);
        ToolResult named = nodes.terminal().run(line);
        assertThat(named.text())
                .as("%s: %s", line, named)
                .contains("at the offsets 1 to 2.", "The brokers [3] are down", "with --offsets 1-2");

        for (String besideOrAPart : List.of("3-50", "2-50")) {
            ToolResult refused = nodes.terminal().run(line + " --offsets " + besideOrAPart);
            assertThat(refused.exitCode()).isOne();
            assertThat(refused.errors()).contains("gave up nothing");
        }
        // No reader gets as far as the last damage, so only the repair finds it.
        ToolResult tooFew = nodes.terminal().run(line + " --offsets 1-2");
        assertThat(tooFew.exitCode()).as(tooFew.toString()).isOne();
        assertThat(tooFew.errors()).contains("has found more damage", "with --offsets 1-151");
        ToolResult done = nodes.terminal().run(line + " --offsets 1-151");
        assertThat(done.exitCode()).as(done.toString()).isZero();
        assertThat(done.text()).contains("readers wait until you have given up all of them");
    }

    private boolean allowsUncleanElections() throws ExecutionException, InterruptedException {
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, TOPIC);
        var config = nodes.admin().describeConfigs(List.of(topic)).all().get().get(topic);
        return Boolean.parseBoolean(config.get("unclean.leader.election.enable").value());
    }

    private int inSync(TopicPartition partition) throws ExecutionException, InterruptedException {
        var topic = nodes.admin()
                .describeTopics(List.of(TOPIC))
                .allTopicNames()
                .get()
                .get(TOPIC);
        return topic.partitions().get(partition.partition()).isr().size();
    }

    /** Each record is a batch of its own. */
    private void write(int count) throws Exception {
        try (Producer<Long, byte[]> producer = nodes.numbers().producer(Map.of("linger.ms", 0))) {
            for (int i = 0; i < 2 * count; i++) {
                producer.send(new ProducerRecord<>(TOPIC, i % 2, 0L, new byte[100]))
                        .get();
            }
        }
    }

    private List<Long> read(TopicPartition partition) throws InterruptedException {
        List<Long> offsets = new ArrayList<>();
        try (Consumer<Long, byte[]> consumer = nodes.numbers().consumerOf(List.of(partition))) {
            nodes.patience().await("the end of " + partition, () -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> offsets.add(record.offset()));
                return consumer.currentLag(partition).orElse(1) == 0;
            });
        }
        return offsets;
    }
}
