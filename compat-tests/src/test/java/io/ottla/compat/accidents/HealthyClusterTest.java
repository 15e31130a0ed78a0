package io.ottla.compat.accidents;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.process.TargetKind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** {@code ottla status} raises no false alarm. {@code -Dhealthy.seconds=60} shortens the test. */
@Tag("long")
class HealthyClusterTest {
    private static final Duration LASTS = Duration.ofSeconds(Integer.getInteger("healthy.seconds", 600));

    /** The watch pauses for 2 s between its looks. */
    private static final Duration LOOK_AT_MOST = Duration.ofSeconds(15);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void aClusterUnderLoadHasNoFinding(TestReporter reporter) throws Exception {
        Path looks = folder.resolve("looks");
        try (ThreeNodes nodes = new ThreeNodes(TargetKind.OTTLA, folder, Duration.ofMinutes(5))) {
            nodes.found();
            Process watch = new ProcessBuilder(
                            nodes.terminal().command("exec " + nodes.terminal().statusLine() + " --watch --json"))
                    .redirectErrorStream(true)
                    .redirectOutput(looks.toFile())
                    .start();
            try {
                var counts = new DailyLoad(nodes).runFor(LASTS);
                reporter.publishEntry("records", counts.toString());
                assertThat(counts.values()).allMatch(count -> count > 0);
                assertThat(watch.isAlive()).isTrue();
            } finally {
                watch.destroy();
                watch.waitFor();
            }
        }
        List<String> answers = Files.readAllLines(looks);
        reporter.publishEntry("looks", answers.size() + "; the last: " + answers.getLast());

        assertThat(answers)
                .hasSizeGreaterThanOrEqualTo((int) LASTS.dividedBy(LOOK_AT_MOST))
                .allMatch(answer -> answer.contains("\"findings\":[]"))
                .anyMatch(answer -> answer.contains("All is well: 3 brokers, 2 topics, 3 groups"));
    }
}
