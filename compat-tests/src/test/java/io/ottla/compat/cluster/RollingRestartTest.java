package io.ottla.compat.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.process.Founding;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.tool.ToolProcess;
import io.ottla.compat.tool.ToolResult;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;

/** A rolling restart refuses no write if {@code ottla status --may-stop --wait} alone sets its pace. */
@Tag("long")
class RollingRestartTest {
    private static final String TOPIC = "written";
    private static final int PARTITIONS = 6;
    private static final Duration YES_WITHIN = Duration.ofMinutes(4);

    @TempDir
    private Path folder;

    @Test
    void ottlaRefusesNoWrite(TestReporter reporter) throws Exception {
        restartAll(TargetKind.OTTLA, reporter);
    }

    @Test
    @Tag("long")
    void kafkaRefusesNoWrite(TestReporter reporter) throws Exception {
        restartAll(TargetKind.REFERENCE, reporter);
    }

    private void restartAll(TargetKind kind, TestReporter reporter) throws Exception {
        try (ProcessCluster cluster = Clusters.replicated(folder).kind(kind).start()) {
            try (Admin admin = cluster.admin()) {
                Topics.create(admin, new NewTopic(TOPIC, PARTITIONS, (short) 3));
            }
            Topics.awaitKnown(cluster, List.of(TOPIC));
            try (WatchedWrites writes = new WatchedWrites(cluster.connection(), TOPIC, PARTITIONS)) {
                writes.begin();
                for (int id = 1; id <= 3; id++) {
                    awaitYes(cluster, id);
                    cluster.node(id).stop();
                    cluster.node(id).launch();
                }
                awaitYes(cluster, 1);
                writes.end();

                reporter.publishEntry(kind.name(), writes.toString());
                assertThat(writes.refusals()).as(writes.toString()).isEmpty();
            }
        }
    }

    private static void awaitYes(ProcessCluster cluster, int id) {
        List<String> arguments =
                List.of("status", "--bootstrap-server=" + cluster.bootstrap(), "--may-stop=" + id, "--wait");
        ToolResult result = ToolProcess.run(Founding.BY_OTTLA.command(arguments), null, YES_WITHIN);
        assertThat(result.exitCode()).as(result.toString()).isZero();
    }
}
