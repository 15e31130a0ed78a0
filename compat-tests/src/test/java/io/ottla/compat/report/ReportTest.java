package io.ottla.compat.report;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the summary of a build that has skipped one test. */
@Tag("quick")
class ReportTest {
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    @TempDir
    private Path root;

    @BeforeEach
    void writeReports() throws IOException {
        write("a/target/surefire-reports/TEST-a.QuickTest.xml", "<testsuite name='a.QuickTest' time='0.5'/>");
        write("b/c/d/target/surefire-reports/TEST-b.DiskTest.xml", """
                <testsuite name="b.DiskTest" time="1,200.25">
                  <testcase name="runs"/>
                  <testcase name="fills(int)[2]"><skipped/></testcase>
                </testsuite>
                """);
    }

    @ParameterizedTest
    @ValueSource(strings = {"b.DiskTest: needs a disk", "# A comment\n\nb.DiskTest#fills: needs a disk"})
    void aListedSkipPasses(String list) throws IOException {
        assertThat(passes(list, Instant.EPOCH)).isTrue();
        assertThat(printed.toString(UTF_8))
                .containsSubsequence("1200.3 s  b.DiskTest", "0.5 s  a.QuickTest", "skipped: b.DiskTest#fills");
    }

    @Test
    void anotherSkipFails() throws IOException {
        assertThat(passes("b.DiskTest#runs: needs a disk", Instant.EPOCH)).isFalse();
        assertThat(printed.toString(UTF_8)).contains("error: b.DiskTest#fills was skipped");
    }

    @Test
    void aListedSkipNeedsAReason() {
        assertThatThrownBy(() -> passes("b.DiskTest", Instant.EPOCH)).hasMessageContaining("no reason for b.DiskTest");
    }

    @Test
    void reportsOfEarlierBuildsAreIgnored() throws IOException {
        assertThat(passes("", Instant.MAX)).isTrue();
    }

    private boolean passes(String list, Instant begun) throws IOException {
        write(ReportMain.ALLOWED_SKIPS, list);
        return ReportMain.report(root, begun, new PrintStream(printed, true, UTF_8));
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(root.resolve(name).getParent());
        Files.writeString(root.resolve(name), text);
    }
}
