package io.ottla.compat.scripts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ottla.compat.Installation;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.tool.ToolProcess;
import io.ottla.compat.tool.ToolResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** KafkaJS needs a new topic in the very next Metadata response. That works on three nodes as it does on one. */
@Tag("long")
@Timeout(400)
class NewTopicsInClusterTest {
    private static final Path NODE = Installation.root().resolve("compat-tests/clients/node");

    @Test
    void kafkajsSubscribesToTopicsThatAreCreatedOnFirstUse(@TempDir Path folder) {
        assumeTrue(Files.isDirectory(NODE.resolve("node_modules/kafkajs")), "needs compat-tests/run --install");
        try (ProcessCluster cluster = ProcessCluster.in(folder).start()) {
            String script = NODE.resolve("kafkajs-new-topics.mjs").toString();

            ToolResult result =
                    ToolProcess.run(List.of("node", script, cluster.bootstrap(), "10"), null, Duration.ofMinutes(3));

            assertThat(result.exitCode()).as(result.errors()).isZero();
            assertThat(result.text()).isEmpty();
        }
    }
}
