package io.ottla.broker.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.net.ServerSettings.Connections;
import io.ottla.broker.net.ServerSettings.ListenerLimits;
import io.ottla.broker.refusal.RefusalLog;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests how a connection ends: by an answer that closes it, by the client, when the server stops, or when idle. */
@Timeout(60)
class ConnectionEndTest {

    @Test
    void anAnswerThatClosesTheConnectionWaitsForEarlierAnswers() throws Exception {
        try (LogLines log = new LogLines(RefusalLog.class);
                TestServer server = new TestServer();
                FrameClient client = server.connect()) {
            client.send("first");
            client.send("second");
            client.send("third");
            Exchange first = server.next();
            Exchange second = server.next();
            Exchange third = server.next();
            third.answer(RawResponse.of("never sent"));
            second.answer(new Answer.Close("the test closes it"));
            first.answer(RawResponse.of("sent"));

            assertThat(client.readText()).isEqualTo("sent");
            assertThat(client.isClosedByBroker()).isTrue();
            assertThat(log.lines()).singleElement().asString().endsWith("the test closes it");
        }
    }

    @Test
    void aClientThatDisconnectsWithRequestsInFlightLeavesNothing() throws Exception {
        try (TestServer server = new TestServer()) {
            FrameClient client = server.connect();
            client.send("in flight");
            client.sendBytes((byte) 0, (byte) 0, (byte) 1, (byte) 0, (byte) 7);
            Exchange exchange = server.next();
            client.reset();
            server.awaitConnections(0);

            assertThat(exchange.answer(RawResponse.of("nobody listens"))).isTrue();
        }
    }

    @Test
    void drainingAnswersRequestsInFlightAndClosesConnections() throws Exception {
        try (TestServer server = new TestServer();
                FrameClient client = server.connect();
                FrameClient idle = server.connect()) {
            client.send("in flight");
            Exchange exchange = server.next();
            Thread drain = Thread.ofPlatform().start(() -> server.drain(Duration.ofSeconds(30)));
            assertThat(idle.isClosedByBroker()).isTrue();
            exchange.answer(RawResponse.of("answered"));

            assertThat(client.readText()).isEqualTo("answered");
            assertThat(client.isClosedByBroker()).isTrue();
            drain.join();
        }
    }

    @Test
    void drainingGivesUpOnAnUnansweredRequest() throws Exception {
        try (TestServer server = new TestServer();
                FrameClient client = server.connect()) {
            client.send("never answered");
            Exchange exchange = server.next();

            assertThat(server.drain(Duration.ofMillis(50))).isFalse();
            exchange.answer(new Answer.Nothing(0));
        }
    }

    @Test
    void anAnswerAfterTheServersEndIsDropped() throws Exception {
        TestServer server = new TestServer();
        try (FrameClient client = server.connect()) {
            client.send("waits for records");
            Exchange exchange = server.next();
            server.closeAtOnce();

            exchange.releaseFrame();
            assertThat(exchange.answer(RawResponse.of("too late"))).isTrue();
        } finally {
            server.closeAtOnce();
        }
    }

    @Test
    void anIdleConnectionIsClosedAndAWaitingOneIsNot() throws Exception {
        try (TestServer server = new TestServer(new Connections(
                        Integer.MAX_VALUE, Integer.MAX_VALUE, Map.of(), Integer.MAX_VALUE, 200, ListenerLimits.NONE));
                FrameClient silent = server.connect();
                FrameClient waiting = server.connect()) {
            waiting.send("takes long");
            Exchange exchange = server.next();

            assertThat(silent.isClosedByBroker()).isTrue();
            exchange.answer(RawResponse.of("still here"));
            assertThat(waiting.readText()).isEqualTo("still here");
        }
    }

    /** Nothing is read while a request waits for its turn, so the broker does not see the client's end. */
    @Test
    void aClientThatHasGoneBehindAWaitingRequestCountsAsIdle() throws Exception {
        RequestHandler neverAnswers = new RequestHandler() {
            @Override
            public void handle(Exchange exchange) {
                exchange.releaseFrame();
            }

            @Override
            public Pipeline pipelineOf(int head) {
                return Pipeline.NONE;
            }
        };
        Connections impatient = new Connections(
                Integer.MAX_VALUE, Integer.MAX_VALUE, Map.of(), Integer.MAX_VALUE, 200, ListenerLimits.NONE);
        try (TestServer server = new TestServer(TestServer.ROOMY, impatient, neverAnswers);
                FrameClient client = server.connect()) {
            client.sendBytes(new byte[] {0, 0, 0, 1, 'a', 0, 0, 0, 1, 'b'});

            assertThat(client.isClosedByBroker()).isTrue();
        }
    }
}
