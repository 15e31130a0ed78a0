package io.ottla.compat.accidents;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.OwnNetwork;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts Ottla while a default port is taken. A socket stands for the broker that the user forgot to stop. */
class ForgottenBrokerCases {
    @TempDir
    private Path folder;

    @Test
    void aClusterNamesTheTakenPortAndTheOptionForTools() throws Exception {
        assertThat(outputBeside(9092, "ottla cluster --nodes 1"))
                .contains("Port 9092 is in use", "give each tool --bootstrap-server localhost:9094");
    }

    @Test
    void aSecondConsoleAsksWhetherOttlaRuns() throws Exception {
        assertThat(outputBeside(9405, "ottla start --console --data data"))
                .contains("the console cannot be served at localhost:9405", "is Ottla already running?");
    }

    /** Runs the command until it ends or its cluster serves. */
    private String outputBeside(int takenPort, String line) throws Exception {
        OwnNetwork.require();
        Path output = folder.resolve("output");
        try (ServerSocket taken = new ServerSocket(takenPort, 1, InetAddress.getLoopbackAddress())) {
            assertThat(taken.isBound()).isTrue();
            Process process = new ProcessBuilder(new Terminal(folder, "localhost:9092").command("exec " + line))
                    .directory(folder.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            try {
                new Patience(Duration.ofMinutes(2))
                        .await(
                                line,
                                () -> !process.isAlive()
                                        || Files.readString(output).contains("Ctrl-C"));
                return Files.readString(output);
            } finally {
                process.destroy();
                process.waitFor();
            }
        }
    }
}
