package io.ottla.compat.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.Installation;
import io.ottla.compat.tool.ToolProcess;
import io.ottla.compat.tool.ToolResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests which class archive the launcher {@code bin/ottla} selects. A class archive makes Java start faster. The nodes
 * of a cluster have one archive, and a broker alone has another. In these tests, a script takes the place of Java. It
 * prints the arguments that the launcher passes to Java, which name the archive.
 */
class ClassArchiveTest {
    private static final Duration AT_MOST = Duration.ofMinutes(1);
    private static final String VOTERS = "controller.quorum.voters=1@a:9093,2@b:9093";

    @TempDir
    private Path folder;

    @BeforeEach
    void prepare() throws IOException {
        Path java = Files.createDirectories(folder.resolve("jdk/bin")).resolve("java");
        Files.writeString(folder.resolve("jdk/release"), "JAVA_VERSION=\"99\"\n");
        Files.writeString(java, """
            #!/bin/sh
            for option in "$@"; do
              case $option in -XX:AOTCacheOutput=*) echo "$@" > "${option#*=}" && exit ;; esac
            done
            echo "$@"
            """);
        assertThat(java.toFile().setExecutable(true)).isTrue();
        Files.createDirectories(folder.resolve("bin"));
        Files.copy(Installation.ottlaHome().resolve("bin/ottla"), folder.resolve("bin/ottla"));
        Files.createSymbolicLink(
                folder.resolve("bin/launcher"), Installation.ottlaHome().resolve("bin/launcher"));
        Files.createFile(Files.createDirectories(folder.resolve("lib")).resolve("broker.jar"));
        assertThat(launch("prepare").exitCode()).isZero();
    }

    private ToolResult launch(String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                "env",
                "OTTLA_JAVA_HOME=" + folder.resolve("jdk"),
                "sh",
                folder.resolve("bin/ottla").toString()));
        command.addAll(List.of(arguments));
        return ToolProcess.run(command, null, AT_MOST);
    }

    @ParameterizedTest
    @ValueSource(strings = {VOTERS, " controller.quorum.bootstrap.servers = a:9093, b:9093", "process.roles=broker\r"})
    void settingsOfAClusterSelectItsArchive(String line) throws IOException {
        Path file = Files.writeString(folder.resolve("server.properties"), "node.id=1\n" + line + "\n");

        assertThat(launch("start", "--config", file.toString()).text()).contains("lib/cluster-java-99");
        assertThat(launch("start", "--config=" + file).text()).contains("lib/cluster-java-99");
    }

    @Test
    void anOptionThatNamesSeveralVotersSelectsTheArchiveOfACluster() {
        assertThat(launch("start", "--set", VOTERS).text()).contains("lib/cluster-java-99");
    }

    @Test
    void aBrokerAloneHasTheSmallerArchive() throws IOException {
        Path file = Files.writeString(
                folder.resolve("server.properties"),
                "process.roles=broker,controller\ncontroller.quorum.voters=1@localhost:9093\n");

        assertThat(launch("start").text()).contains("lib/start-java-99");
        assertThat(launch("start", "--config", file.toString()).text()).contains("lib/start-java-99");
    }

    @Test
    void statusHasTheArchiveOfTheCommands() throws IOException {
        assertThat(Files.readString(folder.resolve("lib/command-java-99"))).contains("CommandRehearsal");
        assertThat(launch("status", "--bootstrap-server=a:9092").text()).contains("lib/command-java-99");
    }

    /** Machine code from one processor crashes the JVM on another. The stand-in writes its options into the archive. */
    @Test
    void machineCodeIsNeitherStoredNorLoaded() throws IOException {
        String withoutCode = "-XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching";

        assertThat(Files.readString(folder.resolve("lib/start-java-99"))).contains(withoutCode);
        assertThat(Files.readString(folder.resolve("lib/cluster-java-99"))).contains(withoutCode);
        assertThat(launch("start").text()).contains(withoutCode);
    }

    @Test
    void anArchiveIsMadeAndUsedWithTheModuleOfAgents() throws IOException {
        String module = "--add-modules=java.instrument";

        assertThat(Files.readString(folder.resolve("lib/start-java-99"))).contains(module);
        assertThat(launch("start").text()).contains(module);
    }

    @Test
    void anArchiveOfAnotherJarIsNotUsed() throws IOException {
        Path jar = folder.resolve("lib/broker.jar");
        FileTime time = Files.getLastModifiedTime(jar);
        assertThat(launch("start").text()).contains("lib/start-java-99");
        Files.writeString(jar, "another version, which looks as old");
        Files.setLastModifiedTime(jar, time);

        assertThat(launch("start").text()).contains("io.ottla.broker.cli.Main").doesNotContain("lib/start-java-99");
    }
}
