package io.ottla.broker.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.net.ServerSettings.Connections;
import io.ottla.broker.net.ServerSettings.ListenerLimits;
import io.ottla.testkit.Await;
import io.ottla.testkit.Guarantee;
import io.ottla.wire.header.RequestHeader;
import io.ottla.wire.io.Encoder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An application keeps more connections to a broker's only listener than the limit and the reserve have room for. */
@Timeout(120)
@Guarantee("careless-clients")
class LeakedConnectionsTest {
    private static final int PLACES = 2;

    private final TestServer server = new TestServer(atMost(PLACES));
    private final List<FrameClient> leaked = new ArrayList<>();

    LeakedConnectionsTest() throws IOException {}

    private static Connections atMost(int max) {
        return new Connections(max, Integer.MAX_VALUE, Map.of(), Integer.MAX_VALUE, -1, ListenerLimits.NONE);
    }

    @AfterEach
    void end() throws IOException {
        for (FrameClient client : leaked) {
            client.close();
        }
        server.close();
    }

    private void leak(int connections, boolean speaks) throws IOException {
        for (int count = 0; count < connections; count++) {
            leaked.add(server.connect());
            if (speaks) {
                leaked.getLast().send("echo");
            }
        }
    }

    private static FrameClient greetAsBroker(TestServer other) throws Exception {
        FrameClient broker = other.connect();
        ByteBuffer header = Encoder.encode(new RequestHeader().clientId("broker-2"), 2);
        byte[] request = new byte[header.remaining()];
        header.get(request);
        broker.send(request);
        other.next().answer(RawResponse.of("welcome"));
        assertThat(broker.readText()).isEqualTo("welcome");
        return broker;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anotherBrokerIsServed(boolean doClientsSpeak) throws Exception {
        leak(PLACES + Admission.RESERVE_MIN + 10, doClientsSpeak);
        try (FrameClient unused = greetAsBroker(server)) {
            assertThat(leaked.get(PLACES).isClosedByBroker())
                    .as("the client that waited longest is closed")
                    .isTrue();
            server.awaitConnections(PLACES + 1);
        }
    }

    @Test
    void waitingClientsLeaveTheMemoryForRequestsToThoseWithAPlace() throws Exception {
        String large = "echo" + "x".repeat(20_000);
        try (TestServer small = new TestServer(InFlightLimits.of(32_000), atMost(1));
                FrameClient served = small.connect();
                FrameClient waiting = small.connect()) {
            waiting.send(large);
            // After an answer from each of the two I/O loops, that request has been read.
            for (int loop = 0; loop < 2; loop++) {
                greetAsBroker(small).close();
            }

            served.send(large);

            assertThat(served.readText()).isEqualTo(large);
            served.disconnect();
            assertThat(waiting.readText()).isEqualTo(large);
        }
    }

    @Test
    void theLeakIsNamedUntilTheLimitIsRaised() throws Exception {
        leak(PLACES + 1, true);
        Await.until(() -> server.crowds().equals(List.of(new Crowd(Crowd.Shortage.PLACES, 3, "127.0.0.1", 3))));

        server.limit(atMost(PLACES + 2));

        assertThat(leaked.getLast().readText()).isEqualTo("echo");
        Await.until(() -> server.crowds().isEmpty());
    }
}
