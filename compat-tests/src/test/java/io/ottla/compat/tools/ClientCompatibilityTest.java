package io.ottla.compat.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.tool.ToolResult;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs Kafka's tool that checks which features a broker offers to a client. */
@Tag("long")
class ClientCompatibilityTest extends ToolTest {
    /** The topic that the tool creates. Its name cannot be changed. */
    private static final String CREATED_BY_THE_TOOL = "newtopic";

    /** The tool waits ten seconds at most for each record, which is too short for a busy machine. */
    private static final String TOO_LATE = "Timed out after 10000 ms";

    private static final int ATTEMPTS = 5;

    @Test
    void theBrokerSupportsAllFeaturesOfTheClient() {
        ToolResult result = runOnNewTopics();
        for (int i = 1; i < ATTEMPTS && result.errors().contains(TOO_LATE); i++) {
            result = runOnNewTopics();
        }
        assertThat(result.exitCode()).as(result::toString).isZero();
        assertThat(result.lines()).endsWith("SUCCESS.");
    }

    private ToolResult runOnNewTopics() {
        String topic = uniqueTopic("client-compatibility");
        Clients.createTopic(target, topic, 1, Map.of());
        ToolResult result = run(
                "org.apache.kafka.tools.ClientCompatibilityTest",
                "--topic",
                topic,
                "--offsets-for-times-supported",
                "true",
                "--cluster-id-supported",
                "true",
                "--expect-record-too-large-exception",
                "false",
                "--num-cluster-nodes",
                "1",
                "--create-topics-supported",
                "true",
                "--describe-acls-supported",
                "true",
                "--describe-configs-supported",
                "true",
                "--idempotent-producer-supported",
                "true");
        try (Admin admin = Clients.admin(target)) {
            if (Clients.get(admin.listTopics().names()).contains(CREATED_BY_THE_TOOL)) {
                Clients.get(admin.deleteTopics(List.of(CREATED_BY_THE_TOOL)).all());
            }
        }
        return result;
    }
}
