package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.config.SettingsException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code ottla start} with a real broker: beside the folder of a cluster, and with its HTTP listeners. */
@Tag("full")
@Timeout(120)
class StartCommandTest {
    @TempDir
    private Path folder;

    @Test
    void aClusterRefusesTheFolderOfASingleBroker() {
        assertThat(start().exitCode()).isZero();

        assertThatThrownBy(() -> cluster().prepare(false))
                .isInstanceOf(SettingsException.class)
                .hasMessageContaining("'ottla start --data " + folder + "'");
        assertThat(folder.resolve("node-1")).doesNotExist();
    }

    @Test
    void aSingleBrokerRefusesTheFolderOfAClusterThatHasLostANode() throws IOException {
        formatNodes(2, 3);

        CommandRun refused = start();

        assertThat(refused.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(refused.err()).contains("'ottla cluster --data " + folder + "'");
        assertThat(folder.toFile().list()).containsOnly("node-2", "node-3");
    }

    @Test
    void aFolderWithBothKeepsItsCluster() throws IOException {
        start();
        formatNodes(1, 2, 3);

        assertThat(start().err()).contains("'ottla cluster --data ", "move node-1, node-2, node-3");
        assertThat(cluster().prepare(false)).isEmpty();
    }

    @Test
    void aTopicNamedNodeIsNoCluster() throws IOException {
        start();
        Files.createFile(Files.createDirectory(folder.resolve("node-1")).resolve("00000000000000000000.log"));

        assertThatThrownBy(() -> cluster().prepare(false)).hasMessageContaining("'ottla start --data ");
        assertThat(start().exitCode()).isZero();
    }

    @Test
    void theJsonHasTheBoundPortsOfTheTestControlAndTheMetrics() throws Exception {
        Map<String, Object> ready = start(
                        "--json", "--set=ottla.test.listener=:0", "--set=ottla.metrics.listener=localhost:0")
                .json();

        assertThat(ready)
                .extractingByKeys("testControl", "metrics")
                .doesNotHaveDuplicates()
                .allSatisfy(url -> assertThat(url).asString().matches("http://localhost:[1-9]\\d+(/metrics)?"));
    }

    @ParameterizedTest
    @CsvSource({
        "--schemas=, --schemas PORT or the key ottla.schemas.listener",
        "--console=, --console PORT or the key ottla.console.listener",
        "--set=ottla.metrics.listener=localhost:, the key ottla.metrics.listener"
    })
    void aPortInUseIsNamedWithItsOption(String option, String advice) throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThat(start(option + taken.getLocalPort()).err()).contains("choose another port with " + advice);
        }
    }

    private LocalCluster cluster() {
        return new LocalCluster(3, 29_092, Map.of(), folder, Path.of("unused"), false);
    }

    private void formatNodes(int... ids) throws IOException {
        for (int id : ids) {
            Files.createFile(Files.createDirectories(folder.resolve("node-" + id + "/data"))
                    .resolve("meta.properties"));
        }
    }

    /** Stops the broker as soon as it is ready. */
    private CommandRun start(String... options) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Program program = new Program(
                new Main.EmbeddedBroker(),
                Map.of(),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8));
        String[] line = Stream.concat(
                        Stream.of("start", "--listen=localhost:0", "--data=" + folder), Stream.of(options))
                .toArray(String[]::new);
        int exitCode = switch (program.run(Instant.now(), line)) {
            case Program.Outcome.Done done -> done.exitCode();
            case Program.Outcome.Serving serving -> {
                serving.broker().close();
                yield ExitCode.OK;
            }
        };
        return new CommandRun(exitCode, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }
}
