package io.ottla.compat.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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

            assertThat(ours.stop().text()).isEqualTo("No kafka server to stop\n");
            assertThat(theirs.stop().exitCode()).isZero();
            assertThat(theirs.stop().exitCode()).isOne();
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
            assertThat(scripts.stop("--node-id=1").exitCode()).isOne();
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
