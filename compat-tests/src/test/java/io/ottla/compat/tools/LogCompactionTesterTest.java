package io.ottla.compat.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.compat.tool.ReferenceTool;
import io.ottla.compat.tool.ToolResult;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs Kafka's own test tool for compaction. It writes and deletes keys repeatedly, waits for the compaction, and
 * compares the remaining records with those that it has written.
 */
@Tag("long")
class LogCompactionTesterTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @MethodSource("io.ottla.compat.OwnTarget#kinds")
    void theToolFindsNoError(TargetKind kind) {
        TargetSettings settings = TargetSettings.in(folder)
                .with("log.cleaner.backoff.ms", "500")
                .with("log.cleaner.min.cleanable.ratio", "0.01")
                .with("log.segment.bytes", "1048576");
        try (Target target = kind.create(settings)) {
            target.start();
            ToolResult result = ReferenceTool.run(
                    "org.apache.kafka.tools.LogCompactionTester",
                    List.of(
                            "--bootstrap-server",
                            target.bootstrap(),
                            "--messages",
                            "100000",
                            "--topics",
                            "1",
                            "--percent-deletes",
                            "10",
                            "--sleep",
                            "3"));
            assertThat(result.exitCode()).as(result::toString).isZero();
            assertThat(result.text())
                    .contains("Data verification is completed")
                    .as("the compaction removed records")
                    .doesNotContain("(0.0% reduction)");
        }
    }
}
