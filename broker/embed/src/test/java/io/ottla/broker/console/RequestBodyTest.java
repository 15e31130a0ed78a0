package io.ottla.broker.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.Settings;
import io.ottla.broker.node.Traffic;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the console refuses a POST as early as it can, and that the client gets the answer. */
@Tag("full")
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RequestBodyTest {
    private Ottla broker;

    @BeforeAll
    void start() throws IOException {
        broker = Ottla.start(Settings.builder()
                .listen("localhost", 0)
                .temporaryData()
                .set("ottla.console.listener", ":0")
                .build());
        Traffic.produce(broker);
    }

    @AfterAll
    void stop() {
        broker.close();
    }

    private Socket post(String path, long announcedBytes) throws IOException {
        Endpoint console = broker.consoleEndpoint().orElseThrow();
        Socket socket = new Socket(console.host(), console.port());
        socket.setSoTimeout(20_000);
        String head = "POST " + path + " HTTP/1.1\r\nHost: localhost\r\nX-Ottla-Console: 1\r\nContent-Length: "
                + announcedBytes + "\r\n\r\n";
        socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    /** Reads an answer up to the end of its JSON. */
    private static String answer(Socket socket) throws IOException {
        StringBuilder text = new StringBuilder();
        int next;
        while ((next = socket.getInputStream().read()) >= 0 && next != '}') {
            text.append((char) next);
        }
        return text.toString();
    }

    @ParameterizedTest
    @CsvSource({
        "/api/topics/t/messages, 10000000000, 413",
        "/api/topics/none/messages, 8388609, 413",
        "/api/topics/none/messages, 5, 404",
        "/api/now, 5, 405"
    })
    void aRefusalDoesNotWaitForTheBody(String path, long announcedBytes, int status) throws IOException {
        try (Socket socket = post(path, announcedBytes)) {
            assertThat(answer(socket)).startsWith("HTTP/1.1 " + status).contains("{\"error\":");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "/api/topics, 524289, 512 KiB",
        "/api/topics, 9000000, 512 KiB",
        "/api/topics/t/settings, 9000000, 512 KiB",
        "/api/groups/messages/offsets, 9000000, 512 KiB",
        "/api/topics/t/messages, 9000000, 8 MiB"
    })
    void aRefusalNamesTheLimitOfItsPath(String path, long announcedBytes, String limit) throws IOException {
        try (Socket socket = post(path, announcedBytes)) {
            assertThat(answer(socket)).startsWith("HTTP/1.1 413").contains(limit);
        }
    }

    @Test
    void aClientThatSendsAllBeforeItReadsGetsTheRefusal() throws IOException {
        byte[] body = new byte[24 << 20];
        try (Socket socket = post("/api/topics/t/messages", body.length)) {
            socket.getOutputStream().write(body);

            assertThat(answer(socket)).startsWith("HTTP/1.1 413");
        }
    }

    @Test
    void aBodyThatEndsEarlyIsNotBlamedOnABroker() throws IOException {
        try (Socket socket = post("/api/topics/t/messages", 5)) {
            socket.shutdownOutput();

            assertThat(answer(socket)).startsWith("HTTP/1.1 400").contains("incomplete");
        }
    }
}
