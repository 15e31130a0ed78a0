package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the exit codes of {@code ottla cluster}. A shell script takes the place of the cluster's only node. */
@Timeout(120)
@Tag("full")
class ClusterExitCodeTest {
    @TempDir
    private Path temp;

    private Process cluster(String node, String... options) throws IOException {
        Path launcher = Files.writeString(temp.resolve("launcher"), node);
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Dottla.launcher=" + launcher,
                "-cp",
                System.getProperty("java.class.path"),
                Commands.class.getName(),
                "cluster",
                "--nodes",
                "1",
                "--data",
                temp.resolve("cluster").toString()));
        command.addAll(List.of(options));
        return new ProcessBuilder(command).redirectErrorStream(true).start();
    }

    @Test
    void aClusterThatIsStoppedByASignalSaysSoAndExitsWith0() throws Exception {
        Process cluster = cluster("echo 'Ottla 1 ready at localhost'; exec cat");
        try (BufferedReader lines = cluster.inputReader()) {
            String line = lines.readLine();
            while (line != null && !line.contains("Ctrl-C stops all")) {
                line = lines.readLine();
            }
            assertThat(line).isNotNull();
            // Unlike the process itself, its handle leaves the output open.
            cluster.toHandle().destroy();

            assertThat(lines.lines()).containsExactly("The cluster has stopped");
            assertThat(cluster.waitFor()).isEqualTo(ExitCode.OK);
        } finally {
            cluster.destroyForcibly();
        }
    }

    @Test
    void testControlOfASecureClusterIsRefusedBeforeAnythingIsWritten() throws Exception {
        Process cluster = cluster("echo 'disk full'", "--secure", "--test", "9406");

        assertThat(cluster.waitFor()).isEqualTo(ExitCode.WRONG_USE);
        assertThat(cluster.inputReader().readLine()).startsWith("ottla: --test would let in clients");
        assertThat(temp.resolve("cluster")).doesNotExist();
    }

    @Test
    void aClusterWhoseNodeDoesNotStartExitsWith1() throws Exception {
        assertThat(cluster("echo 'disk full'").waitFor()).isEqualTo(ExitCode.FAILED);
    }
}
