package io.ottla.compat.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.Installation;
import io.ottla.compat.tool.ToolProcess;
import io.ottla.compat.tool.ToolResult;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the launcher {@code bin/ottla}: its commands, environment variables and error messages. */
class LauncherTest {
    private static final Duration AT_MOST = Duration.ofMinutes(1);

    private static ToolResult launch(String variable, String... arguments) {
        return launch(List.of(variable), arguments);
    }

    private static ToolResult launch(List<String> variables, String... arguments) {
        List<String> command = new ArrayList<>(List.of("env", "OTTLA_JAVA_HOME=" + System.getProperty("java.home")));
        command.addAll(variables);
        command.addAll(
                List.of("sh", Installation.ottlaHome().resolve("bin/ottla").toString()));
        command.addAll(List.of(arguments));
        return ToolProcess.run(command, null, AT_MOST);
    }

    @ParameterizedTest
    @CsvSource({"OTTLA_OPTS", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS"})
    void anotherGarbageCollectorCanBeChosen(String variable) {
        ToolResult version = launch(variable + "=-XX:+UseG1GC", "--version");

        assertThat(version.exitCode()).as(version.toString()).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "'', '', Serial",
        "768m, '', Serial",
        "1g, '', G1",
        "'', -Xmx2G, G1",
        "2g, -Xmx256m, Serial",
        "2g, -XX:+UseSerialGC, Serial",
        "2g, -XX:+UseParallelGC, Parallel",
        "'', -XX:MaxRAM=4g -XX:MaxRAMPercentage=50, G1",
        "'', -XX:MaxRAM=1g -XX:MaxRAMPercentage=50, Serial"
    })
    void theCollectorFitsTheHeapUnlessTheUserNamesOne(String heap, String options, String collector) {
        ToolResult version = launch(List.of("OTTLA_HEAP=" + heap, "OTTLA_OPTS=-Xlog:gc " + options), "--version");

        assertThat(version.text()).as(version.toString()).contains("Using " + collector);
    }

    @ParameterizedTest
    @CsvSource({"org.apache.kafka.tools.GetOffsetShell", "kafka.tools.GetOffsetShell"})
    void kafkaRunClassRunsTheToolWithThatClass(String mainClass) {
        ToolResult help = launch("A=b", "kafka-run-class.sh", mainClass, "--help");

        assertThat(help.errors()).as(help.toString()).contains("--topic-partitions");
    }

    @Test
    void kafkaRunClassRefusesAClassOfNoTool() {
        ToolResult refused = launch("A=b", "kafka-run-class", "com.example.Main");

        assertThat(refused.exitCode()).isEqualTo(2);
        assertThat(refused.errors()).contains("com.example.Main is none of them");
    }

    @Test
    void helpNeedsNeitherJavaNorABuild() {
        ToolResult help = launch("OTTLA_JAVA_HOME=/none", "--help");

        assertThat(help.exitCode()).isZero();
        assertThat(help.text())
                .contains(
                        "ottla start",
                        "ottla certificates",
                        "ottla check",
                        "ottla demo",
                        "ottla prepare",
                        "ottla image",
                        "ottla package",
                        "ottla format",
                        "ottla random-uuid");
    }

    @ParameterizedTest
    @CsvSource({"strt, start", "topcis, topics", "log-dirs, kafka-log-dirs", "kafka-acl, kafka-acls"})
    void anUnknownCommandIsNamed(String typed, String meant) {
        ToolResult misspelt = launch("A=b", typed);

        assertThat(misspelt.exitCode()).isEqualTo(2);
        assertThat(misspelt.errors())
                .contains("there is no ", typed, "(did you mean " + meant + "?)")
                .hasLineCount(1);
    }

    @Test
    void aMissingJavaIsToldFromAnOldOne(@TempDir Path home) throws IOException {
        assertThat(launch("OTTLA_JAVA_HOME=" + home, "version").errors()).contains(home + " has no bin/java");

        Files.createFile(Files.createDirectory(home.resolve("bin")).resolve("java"))
                .toFile()
                .setExecutable(true);
        Files.writeString(home.resolve("release"), "JAVA_VERSION=\"21.0.10\"\n");

        assertThat(launch("OTTLA_JAVA_HOME=" + home, "version").errors()).contains("is not a Java 25 or newer");
    }

    @Test
    void stopExplainsHowABrokerIsStopped() {
        ToolResult stop = launch("OTTLA_JAVA_HOME=/none", "stop");

        assertThat(stop.exitCode()).isEqualTo(2);
        assertThat(stop.errors()).contains("by Ctrl-C").hasLineCount(1);
    }

    @ParameterizedTest
    @CsvSource({
        "lots, is not a size",
        "1g5, is not a size",
        "MB, is not a size",
        "47MB, is too small",
        "1m, is too small",
        "49151k, is too small",
        "40000000, is too small"
    })
    void aWrongHeapSizeIsReportedInOneLine(String size, String problem) {
        ToolResult start = launch("OTTLA_HEAP=" + size, "--version");

        assertThat(start.exitCode()).as(start.toString()).isEqualTo(2);
        assertThat(start.errors())
                .contains("OTTLA_HEAP=" + size + " " + problem)
                .hasLineCount(1);
    }

    @ParameterizedTest
    @CsvSource({"256MB, 268435456", "1GiB, 1073741824"})
    void aHeapSizeMayHaveAUnitAsOtherSizes(String size, String bytes) {
        ToolResult version = launch(List.of("OTTLA_HEAP=" + size, "OTTLA_OPTS=-XX:+PrintFlagsFinal"), "--version");

        assertThat(version.text()).containsPattern("MaxHeapSize += " + bytes + " ");
    }

    @Test
    void heapOptionsReplaceTheDefaults() {
        ToolResult share = launch("OTTLA_OPTS=-XX:MaxRAMPercentage=70 -XX:+PrintFlagsFinal", "--version");

        assertThat(share.text())
                .containsPattern("double MaxRAMPercentage += 70")
                .doesNotContainPattern("MaxHeapSize += 536870912 ");
        assertThat(launch("OTTLA_OPTS=-Xms600m", "--version").exitCode()).isZero();
    }

    @Test
    void aBrokerInlinesLessUnlessTheUserSaysOtherwise() {
        ToolResult flags = launch("OTTLA_OPTS=-XX:InlineSmallCode=2500 -XX:+PrintFlagsFinal", "--version");

        assertThat(flags.text()).containsPattern("FreqInlineSize += 150 ").containsPattern("InlineSmallCode += 2500 ");
    }

    @Test
    void aTakenPortIsReportedInOneLine(@TempDir Path folder) throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String address = "127.0.0.1:" + taken.getLocalPort();
            ToolResult start = launch(
                    "LC_ALL=C",
                    "start",
                    "--listen",
                    address,
                    "--data",
                    folder.resolve("data").toString());

            assertThat(start.exitCode()).as(start.toString()).isEqualTo(1);
            assertThat(start.errors())
                    .isEqualToIgnoringNewLines("ottla: cannot start: listener PLAINTEXT cannot be opened at " + address
                            + ": another program has the port (is Ottla already running?);"
                            + " stop it, or choose another port with --listen HOST:PORT or the key listeners");
        }
    }

    @Test
    void aFolderNameMayHaveUmlautsInTheLocaleC(@TempDir Path folder) throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            ToolResult start = launch(
                    "LC_ALL=C",
                    "start",
                    "--listen",
                    "127.0.0.1:" + taken.getLocalPort(),
                    "--data",
                    folder.resolve("Müllers Daten").toString());

            assertThat(start.errors()).contains("another program has the port");
        }
    }

    @ParameterizedTest
    @CsvSource({"'--command-config,'", "--command-config="})
    void aToolReadsTheFirstSettingAfterAByteOrderMark(String option, @TempDir Path folder) throws IOException {
        Path file = Files.writeString(
                folder.resolve("my client.properties"),
                "\uFEFFsecurity.protocol=MISSPELT\r\nrequest.timeout.ms=100\r\ndefault.api.timeout.ms=100\r\n");
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String arguments =
                    "topics,--list,--bootstrap-server,localhost:" + silent.getLocalPort() + "," + option + file;

            ToolResult list = launch("OTTLA_OPTS=", arguments.split(","));

            assertThat(list.toString()).contains("MISSPELT");
        }
    }

    @Test
    void imagesAreBuiltOnLinuxOnly(@TempDir Path folder) throws IOException {
        Path uname = Files.writeString(folder.resolve("uname"), "#!/bin/sh\necho Darwin\n");
        assertThat(uname.toFile().setExecutable(true)).isTrue();

        ToolResult image = launch("PATH=" + folder + ":" + System.getenv("PATH"), "image");

        assertThat(image.exitCode()).isEqualTo(1);
        assertThat(image.errors()).contains("on Linux only");
    }

    /**
     * {@code prepare} starts a JVM to record its class archive. Here a script stands in for that JVM: it creates a file
     * in the folder for temporary files and kills itself.
     */
    @Test
    void aKilledPreparationLeavesNoTemporaryFiles(@TempDir Path folder) throws IOException {
        Path java = Files.createDirectories(folder.resolve("bin")).resolve("java");
        Files.writeString(folder.resolve("release"), "JAVA_VERSION=\"99\"\n");
        Files.writeString(java, """
            #!/bin/sh
            for told in "$@"; do
              case $told in
                -Djava.io.tmpdir=*) touch "${told#*=}/left" && echo "${told#*=}" > '%s/told' ;;
              esac
            done
            kill -9 $$
            """.formatted(folder));
        assertThat(java.toFile().setExecutable(true)).isTrue();

        ToolResult prepared = launch("OTTLA_JAVA_HOME=" + folder, "prepare");

        assertThat(prepared.exitCode()).as(prepared.toString()).isEqualTo(1);
        assertThat(Path.of(Files.readString(folder.resolve("told")).strip())).doesNotExist();
        Files.delete(Installation.ottlaHome().resolve("lib/start-java-99.failed"));
    }

    /**
     * An interrupted JVM would write its class archive for seconds, so the launcher kills the JVM. Here a sleeping
     * script stands in for the JVM.
     */
    @Test
    void anInterruptedPreparationEndsAtOnceAndLeavesNoFiles(@TempDir Path folder) throws Exception {
        Path java = Files.createDirectories(folder.resolve("bin")).resolve("java");
        Files.writeString(folder.resolve("release"), "JAVA_VERSION=\"99\"\n");
        Files.writeString(java, "#!/bin/sh\ntouch '" + folder + "/begun'\nexec sleep 120\n");
        assertThat(java.toFile().setExecutable(true)).isTrue();
        Path home = Installation.ottlaHome();
        ProcessBuilder prepare =
                new ProcessBuilder("sh", home.resolve("bin/ottla").toString(), "prepare");
        prepare.environment().put("OTTLA_JAVA_HOME", folder.toString());
        Process running = prepare.start();
        try {
            while (!Files.exists(folder.resolve("begun")) && running.isAlive()) {
                Thread.sleep(20);
            }
            running.destroy();

            assertThat(running.waitFor(AT_MOST.toSeconds(), TimeUnit.SECONDS)).isTrue();
            assertThat(running.exitValue()).isEqualTo(130);
            try (Stream<Path> files = Files.list(home.resolve("lib"))) {
                assertThat(files.map(file -> file.getFileName().toString()))
                        .noneMatch(name -> name.startsWith("rehearsal." + running.pid()));
            }
        } finally {
            running.destroyForcibly();
        }
    }

    @Test
    void aRelativePathWorksWithAnExportedCdpath() {
        String script = "cd \"$0\" && CDPATH=. sh bin/ottla check --help";
        ToolResult help = ToolProcess.run(
                List.of("sh", "-c", script, Installation.ottlaHome().toString()), null, AT_MOST);

        assertThat(help.exitCode()).as(help.toString()).isZero();
    }
}
