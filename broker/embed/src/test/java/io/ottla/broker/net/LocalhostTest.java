package io.ottla.broker.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A broker at {@code localhost} is open at each address that the machine has for that name. */
@Tag("full")
class LocalhostTest {

    /** Runs the broker in another JVM, where a file gives localhost two addresses. */
    @Test
    void clientsCanConnectToEachAddress(@TempDir Path folder) throws Exception {
        Path hosts = Files.writeString(folder.resolve("hosts"), "127.0.0.1 localhost\n127.0.0.2 localhost\n");
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Djdk.net.hosts.file=" + hosts,
                        "-Djava.io.tmpdir=" + folder,
                        "-cp",
                        System.getProperty("java.class.path"),
                        ConnectsToBoth.class.getName())
                .redirectErrorStream(true)
                .start();

        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(process.waitFor()).as(output).isZero();
    }

    static final class ConnectsToBoth {
        private ConnectsToBoth() {}

        public static void main(String[] args) throws IOException {
            try (Ottla broker = Ottla.start()) {
                int port = broker.endpoints().getFirst().port();
                new Socket(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), port).close();
                new Socket(InetAddress.getByAddress(new byte[] {127, 0, 0, 2}), port).close();
            }
        }
    }
}
