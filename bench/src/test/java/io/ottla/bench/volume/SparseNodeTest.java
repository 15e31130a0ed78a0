package io.ottla.bench.volume;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.bench.aged.AgedSize;
import io.ottla.compat.accidents.Patience;
import io.ottla.compat.process.TargetKind;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A small node of {@code bench/volume --sparse}. The run itself checks each response. Its times are not judged. */
@Tag("long")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class SparseNodeTest {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @ParameterizedTest
    @EnumSource(names = {"OTTLA", "REFERENCE"})
    void aBrokerServesSparseLogsWithoutFindingDamage(TargetKind kind) throws Exception {
        ByteArrayOutputStream table = new ByteArrayOutputStream();
        Report report = new Report(kind, new PrintStream(table, true, StandardCharsets.UTF_8));

        SparseNode node = new SparseNode(kind, folder, AgedSize.parse("3g"));
        try (node) {
            new SparseRun(node, new Patience(Duration.ofMinutes(2))).run(1, report);
        }

        assertThat(table.toString(StandardCharsets.UTF_8))
                .doesNotContain("ran to its end")
                .containsPattern("deleted segments \\| [1-9]");
        assertThat(node.process().logFile())
                .content()
                .doesNotContainPattern("(?i)corrupt|damaged|rebuilding (the )?index|invalid");
        assertThat(node.process().dataFolder()).doesNotExist();
    }
}
