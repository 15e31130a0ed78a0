package io.ottla.broker.console;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.Settings;
import io.ottla.broker.node.Traffic;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** Clients that never end their requests cannot fill a node's heap, or keep others from its HTTP ports. */
@Tag("full")
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class StalledClientsTest {
    private final List<Socket> sockets = new ArrayList<>();
    private Ottla broker;
    private Endpoint console;

    @BeforeAll
    void start() throws IOException {
        broker = Ottla.start(Settings.builder()
                .listen("localhost", 0)
                .temporaryData()
                .set("ottla.console.listener", "localhost:0")
                .set("ottla.metrics.listener", "localhost:0")
                .build());
        Traffic.produce(broker);
        console = broker.consoleEndpoint().orElseThrow();
    }

    @AfterAll
    void stop() throws IOException {
        broker.close();
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    private Socket send(Endpoint port, String text) throws IOException {
        Socket socket = new Socket(port.host(), port.port());
        sockets.add(socket);
        socket.setSoTimeout(25_000);
        socket.getOutputStream().write(text.getBytes(US_ASCII));
        return socket;
    }

    private static String response(Socket socket) throws IOException {
        return new String(socket.getInputStream().readAllBytes(), US_ASCII);
    }

    @Test
    void anEndlessHeaderIsRefusedAtOnce() throws IOException {
        for (Endpoint port : List.of(console, broker.metricsEndpoint().orElseThrow())) {
            Socket client = send(port, "GET / HTTP/1.1\r\nHost: localhost\r\nA: " + "a".repeat(300_000));

            assertThat(response(client)).startsWith("HTTP/1.1 431").contains("64 KiB");
        }
    }

    @Test
    void stalledBodiesLeaveTheConsoleToOthers() throws IOException {
        String head = """
                POST /api/topics/t/messages HTTP/1.1\r
                Host: localhost\r
                X-Ottla-Console: 1\r
                Content-Length: 9\r
                Expect: 100-continue\r
                \r
                """;
        for (int client = 0; client < 20; client++) {
            Socket stalled = send(console, head);
            assertThat(stalled.getInputStream().readNBytes(12))
                    .asString(US_ASCII)
                    .isEqualTo("HTTP/1.1 100");
        }

        assertThat(response(send(console, "GET / HTTP/1.0\r\nHost: localhost\r\n\r\n")))
                .startsWith("HTTP/1.1 200");
    }

    @Test
    void aCommandThatTakesThePortForABrokerIsToldAtOnce() throws IOException {
        assertThat(response(send(console, "\0\0\0\17\0\22\0\0\r\n\r\n\0\5ottla")))
                .startsWith("HTTP/1.1 400");
    }
}
