package io.ottla.compat.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.tool.ToolResult;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests Kafka's tools for share groups, on a topic of five records and a group of the same name. */
@Tag("long")
class ShareToolsTest extends ToolTest {
    private static final String GROUPS = "org.apache.kafka.tools.consumer.group.ShareGroupCommand";
    private static final String CONSOLE = "org.apache.kafka.tools.consumer.ConsoleShareConsumer";
    private static final List<String> JOBS = List.of("a", "b", "c", "d", "e");

    private final String name = uniqueTopic("queue");

    @BeforeEach
    void fillTheQueue() {
        Clients.createTopic(target, name, 1, Map.of());
        try (var producer = Clients.producer(target, Map.of("linger.ms", 60_000));
                Admin admin = Clients.admin(target)) {
            JOBS.forEach(job -> producer.send(new ProducerRecord<>(name, job)));
            Clients.get(admin.alterShareGroupOffsets(name, Map.of(new TopicPartition(name, 0), 0L))
                    .all());
        }
    }

    @Test
    void aGroupIsListedResetDescribedAndDeleted() {
        assertThat(succeed(GROUPS, "--list", "--state").text()).containsPattern(name + " +Empty");
        succeed(GROUPS, "--reset-offsets", "--group", name, "--all-topics", "--to-latest", "--execute");
        assertThat(succeed(GROUPS, "--describe", "--group", name).text()).containsPattern(name + " +0 +5 +0");
        assertThat(succeed(GROUPS, "--delete-offsets", "--group", name, "--topic", name)
                        .text())
                .contains("Successful");
        assertThat(succeed(GROUPS, "--delete", "--group", name).text()).contains("was successful");
    }

    @Test
    void theConsoleConsumerReleasesAndAccepts() {
        assertThat(succeed(CONSOLE, "--topic", name, "--group", name, "--max-messages", "5", "--release")
                        .lines())
                .isEqualTo(JOBS);
        assertThat(succeed(CONSOLE, "--topic", name, "--group", name, "--max-messages", "5")
                        .lines())
                .isEqualTo(JOBS);
        assertThat(succeed(GROUPS, "--describe", "--group", name).text()).containsPattern(name + " +0 +\\d +0");
    }

    @Test
    void theVerifiableConsumerAcknowledgesAllRecords() {
        ToolResult result = succeed(
                "org.apache.kafka.tools.VerifiableShareConsumer",
                "--topic",
                name,
                "--group-id",
                name,
                "--max-messages",
                "5",
                "--acknowledgement-mode",
                "sync");

        assertThat(result.lines())
                .anySatisfy(
                        line -> assertThat(line).contains("offsets_acknowledged", "\"count\":5", "\"success\":true"));
    }

    @Test
    void thePerformanceTestReadsAllRecords() {
        ToolResult result = succeed(
                "org.apache.kafka.tools.ShareConsumerPerformance",
                "--topic",
                name,
                "--group",
                name,
                "--num-records",
                "5",
                "--timeout",
                "60000");

        assertThat(result.text()).contains(", 5, ").doesNotContain("WARNING");
    }
}
