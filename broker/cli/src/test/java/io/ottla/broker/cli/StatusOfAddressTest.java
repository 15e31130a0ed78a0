package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.ottla.broker.Ottla;
import io.ottla.broker.cli.connect.Surveyor;
import io.ottla.broker.config.ClientSecurity;
import io.ottla.broker.config.Settings;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.status.survey.Survey;
import io.ottla.testkit.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A broker's advertised address does not lead to it. {@code ottla status} says so, and its advice ends the trouble. */
@Tag("full")
@Timeout(120)
class StatusOfAddressTest {
    private static final String ANY_DISK = "--ignore=disk-fills";

    private final int port = FreePorts.pick();
    private final int otherPort = FreePorts.pick();
    private final String dialled = "127.0.0.1:" + port;

    @TempDir
    private Path data;

    private Ottla start(int advertisedPort) {
        return Ottla.start(Settings.builder()
                .set("log.dirs", data.toString())
                .set("listeners", "PLAINTEXT://" + dialled)
                .set("advertised.listeners", "PLAINTEXT://127.0.0.1:" + advertisedPort)
                .build());
    }

    private String finding() {
        String output = StatusRun.until(2, "BAD broker-silent", dialled, ANY_DISK);
        assertThat(output)
                .contains("Broker 1 responds at " + dialled + ", but sends clients to 127.0.0.1:" + otherPort)
                .contains("1 of 1 running")
                .doesNotContain("Start it");
        return output;
    }

    @Test
    void aForwardedPortEndsTheTrouble() throws IOException {
        try (Ottla broker = start(otherPort)) {
            assertThat(finding()).contains("no process accepts connections", "as by a forwarded port");

            try (ServerSocket forward = new ServerSocket(otherPort, 0, InetAddress.getLoopbackAddress())) {
                Thread.startVirtualThread(() -> forward(forward));
                StatusRun.until(0, "All is well: 1 broker", dialled, ANY_DISK);
            }
        }
    }

    @Test
    void aBrokerOfAnotherClusterIsNotTakenForTheOneThatWasDialled() {
        try (Ottla other = startStranger(otherPort)) {
            try (Ottla broker = start(otherPort)) {
                assertThat(finding())
                        .contains("a broker of another cluster responds", "correct its advertised.listeners");
            }
            try (Ottla corrected = start(port)) {
                StatusRun.until(0, "All is well: 1 broker", dialled, ANY_DISK);
            }
        }
    }

    @Test
    void aCommandThatGoesOnStaysWithItsCluster() throws Exception {
        Surveyor surveyor = new Surveyor(ClientSecurity.NONE, List.of(new PeerAddress("127.0.0.1", port)));
        try (Ottla broker = start(port)) {
            surveyor.survey(Survey.Purpose.STOP);
        }
        try (Ottla other = startStranger(port)) {
            assertThatIOException()
                    .isThrownBy(() -> surveyor.survey(Survey.Purpose.STOP))
                    .withMessageContaining("a broker of another cluster");
        }
    }

    private static Ottla startStranger(int at) {
        return Ottla.start(
                Settings.builder().listen("127.0.0.1", at).temporaryData().build());
    }

    private void forward(ServerSocket door) {
        try {
            while (true) {
                Socket client = door.accept();
                Socket broker = new Socket(InetAddress.getLoopbackAddress(), port);
                Thread.startVirtualThread(() -> pass(client, broker));
                Thread.startVirtualThread(() -> pass(broker, client));
            }
        } catch (IOException closed) {
            // The test is over.
        }
    }

    private static void pass(Socket from, Socket to) {
        try (to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException ended) {
            // The closed socket ends the other direction too.
        }
    }
}
