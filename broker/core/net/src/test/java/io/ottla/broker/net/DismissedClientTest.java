package io.ottla.broker.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A client that was told to leave loses its connection only if it is silent. */
@Timeout(60)
class DismissedClientTest {
    private static final long STALLED_MS = 100;
    private static final byte DISMISSED = 'd';
    private static final byte DISMISSED_AND_THROTTLED = 't';

    private TestServer server;

    @BeforeEach
    void start() throws IOException {
        server = new TestServer(new InFlightLimits(128, 1 << 20, 1 << 20, 1 << 20, STALLED_MS), exchange -> {
            byte[] request = TestServer.bytes(exchange);
            if (request[0] == DISMISSED || request[0] == DISMISSED_AND_THROTTLED) {
                exchange.dismissClient();
            }
            int throttleTimeMs = request[0] == DISMISSED_AND_THROTTLED ? (int) (10 * STALLED_MS) : 0;
            exchange.answer(new Answer.Send(new RawResponse(request), throttleTimeMs));
        });
    }

    @AfterEach
    void end() {
        server.close();
    }

    @Test
    void aFurtherRequestEndsTheDismissal() throws IOException {
        try (FrameClient client = server.connect()) {
            client.sendBytes(new byte[] {0, 0, 0, 1, DISMISSED, 0, 0, 0, 1, 'a'});
            assertThat(client.readText()).isEqualTo("d");
            assertThat(client.readText()).isEqualTo("a");
            outlastSilentClients();

            client.send("b");
            assertThat(client.readText()).isEqualTo("b");
        }
    }

    @Test
    void aRequestThatArrivesSlowlyIsAnswered() throws IOException {
        try (FrameClient client = server.connect()) {
            client.sendBytes(new byte[] {0, 0, 0, 1, DISMISSED, 0, 0, 0, 2, 'a'});
            assertThat(client.readText()).isEqualTo("d");
            outlastSilentClients();

            client.sendBytes("b".getBytes(StandardCharsets.UTF_8));
            assertThat(client.readText()).isEqualTo("ab");
        }
    }

    @Test
    void aRequestThatWaitsForTheEndOfAThrottleIsAnswered() throws IOException {
        try (FrameClient client = server.connect()) {
            client.sendBytes(new byte[] {0, 0, 0, 1, DISMISSED_AND_THROTTLED, 0, 0, 0, 1, 'a'});

            assertThat(client.readText()).isEqualTo("t");
            assertThat(client.readText()).isEqualTo("a");
        }
    }

    /** Waits until two silent clients have lost their connections, one after the other. */
    private void outlastSilentClients() throws IOException {
        for (int round = 0; round < 2; round++) {
            try (FrameClient silent = server.connect()) {
                silent.send(new byte[] {DISMISSED});
                assertThat(silent.readText()).isEqualTo("d");
                assertThat(silent.isClosedByBroker()).isTrue();
            }
        }
    }
}
