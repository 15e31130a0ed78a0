package io.ottla.compat;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.tool.ToolProcess;
import io.ottla.compat.tool.ToolResult;
import io.ottla.testkit.ChosenTests;
import io.ottla.testkit.TestFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A failed test leaves the logs of its brokers, and its failure says where they are. */
class KeptLogsTest {
    private static final String CASES = KeptLogsCases.class.getName();

    @TempDir
    private Path temporary;

    private ExtensionContext context;

    @RegisterExtension
    final BeforeEachCallback contextReader = current -> context = current;

    @Test
    void aFailureKeepsAndNamesTheFoldersOfItsTestAndOfTheSharedBroker() throws IOException {
        ToolResult result = runCasesWithout("isSkipped");

        assertThat(result.exitCode()).as("%s", result).isOne();
        List<Path> logs = logsLeft();
        assertThat(logs).map(log -> log.getFileName().toString()).containsExactlyInAnyOrder("broker.log", "failed.log");
        assertThat(result.toString().lines().filter(line -> line.contains("Suppressed: ")))
                .singleElement()
                .satisfies(note -> logs.forEach(
                        log -> assertThat(note).contains(log.getParent().toString())));
    }

    @Test
    void passedAndSkippedTestsLeaveNoLog() throws IOException {
        ToolResult result = runCasesWithout("fails");

        assertThat(result.toString()).contains("Tests run: 2, Failures: 0");
        assertThat(logsLeft()).isEmpty();
    }

    /** In the quick tier, this test runs under Maven, and so checks the root POM. */
    @Test
    @Tag("quick")
    void theLauncherOfThisTestKeepsFoldersToo() {
        TestFolders.JUNIT_PARAMETERS.forEach((name, value) ->
                assertThat(context.getConfigurationParameter(name)).as(name).contains(value));
    }

    private ToolResult runCasesWithout(String method) {
        List<String> command = List.of(
                Installation.java().toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Djava.io.tmpdir=" + temporary,
                "-Dottla.root=" + Installation.root(),
                "-Dcompat.targets=ottla",
                "-cp",
                System.getProperty("java.class.path"),
                ChosenTests.class.getName(),
                CASES,
                "!" + CASES + "#" + method);
        return ToolProcess.run(command, null, Duration.ofMinutes(5));
    }

    /** Returns the logs directly in the folders of the cases. Segments of partitions lie deeper. */
    private List<Path> logsLeft() throws IOException {
        try (Stream<Path> files = Files.walk(temporary, 2)) {
            return files.filter(file -> file.toString().endsWith(".log")).toList();
        }
    }
}
