package io.ottla.compat.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.tool.ToolResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which processes {@code kafka-server-stop.sh} ends. Its exit code is 0 only if it has found one. */
class ServerStopTest {
    /** Reads from a pipe that stays empty. A child process such as sleep would outlive the script. */
    private static final String AWAIT_SIGNAL = "read -r -t 300 <> \"${0%/*}/pipe\"";

    @TempDir
    private Path folder;

    private ServerScripts installation(String name) throws IOException, InterruptedException {
        ServerScripts scripts = ServerScripts.withStandIn(folder.resolve(name), AWAIT_SIGNAL);
        assertThat(new ProcessBuilder("mkfifo", scripts.home() + "/java/bin/pipe")
                        .start()
                        .waitFor())
                .isZero();
        return scripts;
    }

    @Test
    void brokersOfAnotherInstallationGoOn() throws Exception {
        try (ServerScripts ours = installation("ottla");
                ServerScripts theirs = installation("ottla-2")) {
            theirs.start(Map.of(), "-daemon", theirs.settings(""));

            ToolResult stop = ours.stop();

            assertThat(stop.text()).isEqualTo("No kafka server to stop\n");
            assertThat(stop.errors()).contains(theirs.home().toRealPath() + "/bin/kafka-server-stop.sh");
            assertThat(theirs.stop().exitCode()).isZero();
            assertThat(theirs.stop().exitCode()).isOne();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-daemon server.properties",
                "server.properties --override node.id=7 --override=process.roles=broker",
                "-name kafkaServer --force",
                "--node-id 1",
                "--node-id="
            })
    void argumentsThatKafkaIgnoresDoNotKeepTheNodeRunning(String arguments) throws Exception {
        try (ServerScripts scripts = installation("ottla")) {
            scripts.start(Map.of(), "-daemon", scripts.settings(""));

            assertThat(scripts.stop(arguments.split(" ", -1)).exitCode()).isZero();
            assertThat(scripts.stop().exitCode()).isOne();
        }
    }

    /** On Debian, sh is dash. On Red Hat, it is bash in its mode for POSIX. */
    @ParameterizedTest
    @ValueSource(strings = {"sh", "bash --posix"})
    void theScriptsCanBeGivenToSh(String shell) throws Exception {
        try (ServerScripts scripts = installation("ottla")) {
            ToolResult start = scripts.runBy(shell, "start", "-daemon", scripts.settings("node.id=4"));

            assertThat(start.errors()).isEmpty();
            assertThat(scripts.runBy(shell, "stop", "--node-id=4").exitCode()).isZero();
            assertThat(scripts.stop().exitCode()).isOne();
        }
    }

    @Test
    void aNodeIsFoundAfterAnUpgradeHasSwitchedTheLinkToItsFolder() throws Exception {
        try (ServerScripts first = installation("v1");
                ServerScripts second = installation("v2")) {
            Path link = Files.createSymbolicLink(folder.resolve("ottla"), first.home());
            ServerScripts current = new ServerScripts(link);
            current.start(Map.of(), "-daemon", current.settings("node.id=1"));
            current.start(Map.of(), "-daemon", current.settings("node.id=2"));
            Files.delete(link);
            Files.createSymbolicLink(link, second.home());

            assertThat(second.stop().exitCode()).isOne();
            assertThat(current.stop("--node-id=1").exitCode()).isZero();
            assertThat(first.stop("--node-id=2").exitCode()).isZero();
            assertThat(first.stop().exitCode()).isOne();
        }
    }

    @Test
    void nodesAreChosenByTheSettingsOfTheirStart() throws Exception {
        try (ServerScripts scripts = installation("ottla")) {
            scripts.start(Map.of(), "-daemon", scripts.settings("\uFEFFnode.id = 12\r\nprocess.roles: controller\r\n"));
            scripts.start(Map.of(), "-daemon", scripts.settings("broker.id 2\nprocess.roles=controller, broker"));
            scripts.start(
                    Map.of(),
                    "-daemon",
                    scripts.settings("node.id=1\nprocess.roles=broker"),
                    "--override",
                    "node.id=3");

            assertThat(scripts.stop("--node-id=").exitCode()).isEqualTo(2);
            assertThat(scripts.stop("--node_id=3").exitCode()).isEqualTo(2);
            assertThat(scripts.stop("--node-id=1").exitCode()).isOne();
            assertThat(scripts.stop("--node-id", "1").exitCode()).isOne();
            assertThat(scripts.stop("--process-role=broker", "--node-id=12").exitCode())
                    .isZero();
            assertThat(scripts.stop("--process-role=controller").exitCode()).isOne();
            assertThat(scripts.stop("--process-role=broker,controller").exitCode())
                    .isZero();
            assertThat(scripts.stop("--node-id=3").exitCode()).isZero();
            assertThat(scripts.stop().exitCode()).isOne();
        }
    }
}
