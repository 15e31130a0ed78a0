package io.ottla.compat.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import io.ottla.compat.tool.ToolResult;
import io.ottla.testkit.Await;
import io.ottla.testkit.FreePorts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A checkout builds each part of the distribution at its first use, and again after a change of its sources. */
class FirstUseTest {
    private static final String ALL = "lib s3 schemas demo tools";
    private static final String READY = "(?s).* ready at [^\\n]*, in (\\S+) ms.*";

    /** Linux tells its uptime and the start of a process in hundredths of a second. */
    private static final long ROUNDING_MS = 20;

    private final List<Process> started = new ArrayList<>();

    @TempDir
    private Path folder;

    private Checkout checkout;

    @BeforeEach
    void checkOut() throws IOException {
        checkout = Checkout.in(folder.resolve("my checkout"));
    }

    @AfterEach
    void stop() throws InterruptedException {
        for (Process process : started) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().waitFor();
        }
    }

    /** Starts a command, and returns its output once that has the text. */
    private String runUntil(String line, String text) throws IOException {
        File output = folder.resolve("output-" + started.size()).toFile();
        Process process = new ProcessBuilder(checkout.command(line))
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output)
                .start();
        started.add(process);
        Await.until(
                Checkout.AT_MOST,
                () -> text,
                () -> !process.isAlive() || contentOf(output).contains(text));
        assertThat(contentOf(output)).contains(text);
        return contentOf(output);
    }

    @ParameterizedTest
    @CsvSource({
        "start, lib",
        "produce --topic a, tools",
        "consume --decode, tools+lib+schemas",
        "demo, lib+tools+demo",
        "demo --bootstrap-server a:1, tools+demo",
        "prepare, " + ALL,
        "__complete -- topics, ''"
    })
    void aCommandBuildsItsPartsOnce(String line, String parts) throws IOException {
        ToolResult first = checkout.run(line);
        checkout.run(line);

        assertThat(first.exitCode()).as(first.toString()).isZero();
        assertThat(String.join("+", checkout.builds())).isEqualTo(parts);
    }

    @Test
    void theClassArchiveWaitsForTheSecondStart() {
        assertThat(checkout.run("start").errors())
                .contains("building the broker", "first use")
                .hasLineCount(1);
        assertThat(checkout.run("start").text()).contains("lib/start-java-25");
    }

    @Test
    void theFirstWriteBuildsAllThatReadNeedsAndSaysSoInOneLine() {
        checkout.run("start");

        assertThat(checkout.run("write greetings").errors())
                .startsWith("ottla: building the commands 'read', 'write' and 'schemas'")
                .hasLineCount(1);
        ToolResult read = checkout.run("read greetings");
        assertThat(read.errors()).isEmpty();
        assertThat(read.text()).contains("tools/start-java-25");
    }

    @Test
    void aChangeOutdatesOnlyItsPartAndTheWhole() throws IOException {
        checkout.run("prepare");
        checkout.touch("broker/core/api/src/test/A.java");
        checkout.touch("broker/cli/tools/classes");

        assertThat(checkout.run("topics").errors()).contains("broker/cli/tools/classes has changed");
        checkout.run("start");
        checkout.touch("broker/core/api/src/main/A.java");
        assertThat(checkout.run("start").errors()).contains("main/A.java has changed");
        checkout.run("topics");
        checkout.run("prepare");

        assertThat(checkout.builds()).containsExactly(ALL, "tools", "lib", ALL);
    }

    @Test
    void aScriptMayTellThatItHasBuiltEverything() throws IOException {
        checkout.run("start");
        checkout.touch("pom.xml");
        checkout.touch("broker/target/ottla/built");

        checkout.run("start");

        assertThat(checkout.builds()).containsExactly("lib");
    }

    @ParameterizedTest
    @CsvSource({"prepare, start", "start, prepare", "start, start"})
    void aFailedBuildIsRepeatedEvenIfItsCauseWasDeleted(String earlier, String failing) throws IOException {
        checkout.run(earlier);
        Path source = checkout.touch("wire/src/main/A.java");
        Path broken = checkout.touch("broken");

        ToolResult failed = checkout.run(failing);
        Files.delete(source);
        Files.delete(broken);

        assertThat(failed.exitCode()).isEqualTo(1);
        assertThat(failed.errors()).contains("the build failed: a semicolon is missing");
        assertThat(checkout.run("start").errors()).contains("building the broker");
    }

    @Test
    void commandsWaitForARunningBuildAndThenBuildWhatIsLeft() throws Exception {
        Path held = checkout.touch("held");
        runUntil("start", "building");
        File builds = checkout.root().resolve("builds").toFile();
        Await.until(Checkout.AT_MOST, () -> "the start of Maven", () -> builds.length() > 0);
        runUntil("start", "waiting for it");
        runUntil("topics", "waiting for it");

        Files.delete(held);

        for (Process process : started) {
            assertThat(process.waitFor()).isZero();
        }
        assertThat(checkout.builds()).containsExactly("lib", "tools");
    }

    @Test
    void aBrokerBuildsWhatItsSettingsNeed() throws IOException {
        checkout.touch("real");
        Files.writeString(folder.resolve("settings"), "ottla.schemas.listener=localhost:" + FreePorts.pick());

        assertThat(runUntil("start --listen localhost:0 --config settings", "schema registry at"))
                .contains("building the formats of schemas");
        assertThat(checkout.builds()).containsExactly("lib", "schemas");
    }

    @Test
    void theTimeOfAStartLeavesOutItsBuilds() throws IOException {
        checkout.touch("real");
        checkout.run("__build lib");
        Path held = checkout.touch("held");
        File builds = checkout.root().resolve("builds").toFile();
        File output = folder.resolve("output-0").toFile();

        long begunNs = System.nanoTime();
        runUntil(
                "start --listen localhost:0 --set ottla.schemas.listener=localhost:" + FreePorts.pick(),
                "building the formats");
        long beforeBuildNs = System.nanoTime() - begunNs;
        Await.until(
                Checkout.AT_MOST,
                () -> "the start of Maven",
                () -> contentOf(builds).contains("schemas"));
        runUntil("__build schemas", "waiting for it");
        long releasedNs = System.nanoTime();
        Files.delete(held);
        Await.until(Checkout.AT_MOST, () -> "the start", () -> contentOf(output).matches(READY));
        Duration withoutBuild = Duration.ofNanos(beforeBuildNs + System.nanoTime() - releasedNs);

        assertThat(Long.parseLong(contentOf(output).replaceFirst(READY, "$1")))
                .isBetween(0L, withoutBuild.toMillis() + ROUNDING_MS);
    }

    @Test
    void aPluginNeedsKafkasJarsAndAFailureToBuildThemIsNamed() throws IOException {
        checkout.touch("real");
        checkout.run("__build lib");
        checkout.touch("broken");

        assertThat(runUntil("start --listen localhost:0 --set authorizer.class.name=my.Own", "could not be built"))
                .contains("building Kafka's tools", "a semicolon is missing");
    }
}
