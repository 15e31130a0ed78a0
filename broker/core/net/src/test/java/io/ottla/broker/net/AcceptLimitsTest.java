package io.ottla.broker.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.net.ServerSettings.Connections;
import io.ottla.broker.net.ServerSettings.ListenerLimits;
import io.ottla.broker.refusal.RefusalLog;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests the limits on the number and rate of connections. {@code new Connections(9, 2, Map.of(), 5, ...)} allows 9
 * connections in all, 2 from each address, and 5 new ones a second.
 */
@Timeout(60)
class AcceptLimitsTest {
    private static final int NO_LIMIT = Integer.MAX_VALUE;

    private static void assertServed(FrameClient client) throws Exception {
        client.send("echo");
        assertThat(client.readText()).isEqualTo("echo");
    }

    @Test
    void anAddressAtItsLimitGetsNoNewConnection() throws Exception {
        try (LogLines log = new LogLines(RefusalLog.class);
                TestServer server =
                        new TestServer(new Connections(NO_LIMIT, 1, Map.of(), NO_LIMIT, -1, ListenerLimits.NONE));
                FrameClient first = server.connect()) {
            assertServed(first);
            try (FrameClient second = server.connect()) {
                assertThat(second.isClosedByBroker()).isTrue();
            }
            first.disconnect();
            server.awaitConnections(0);
            try (FrameClient third = server.connect()) {
                assertServed(third);
            }
            assertThat(log.lines())
                    .singleElement()
                    .asString()
                    .contains("127.0.0.1")
                    .contains("limit of 1 connections");
        }
    }

    @Test
    void anAddressCanHaveALimitOfItsOwn() throws Exception {
        try (TestServer server = new TestServer(
                        new Connections(NO_LIMIT, 0, Map.of("localhost", 2), NO_LIMIT, -1, ListenerLimits.NONE));
                FrameClient first = server.connect();
                FrameClient second = server.connect();
                FrameClient third = server.connect()) {
            assertServed(first);
            assertServed(second);
            assertThat(third.isClosedByBroker()).isTrue();
        }
    }

    @Test
    void newClientsWaitWhileTheBrokerIsFull() throws Exception {
        try (LogLines log = new LogLines(AcceptGate.class);
                TestServer server =
                        new TestServer(new Connections(1, NO_LIMIT, Map.of(), NO_LIMIT, -1, ListenerLimits.NONE));
                FrameClient first = server.connect()) {
            assertServed(first);
            try (FrameClient second = server.connect()) {
                second.send("echo");
                TimeUnit.MILLISECONDS.sleep(50);
                assertThat(second.socket().getInputStream().available()).isZero();
                first.disconnect();
                assertThat(second.readText()).isEqualTo("echo");
            }
            assertThat(log.lines())
                    .singleElement()
                    .asString()
                    .contains("has the 1 connections")
                    .contains("max.connections")
                    .contains("open files");
        }
    }

    @Test
    void otherBrokersConnectToTheirOwnListenerWhileTheBrokerIsFull() throws Exception {
        ListenAddress ofBrokers = new ListenAddress("INSIDE", "127.0.0.1", 0, true, Optional.empty(), Optional.empty());
        Connections one = new Connections(1, NO_LIMIT, Map.of(), NO_LIMIT, -1, ListenerLimits.NONE);
        try (TestServer server = new TestServer(ofBrokers, one);
                FrameClient first = server.connect();
                FrameClient second = server.connect()) {
            assertServed(first);
            assertServed(second);
        }
    }

    @Test
    void newClientsWaitWhileTheirListenerIsFull() throws Exception {
        ListenerLimits limits = new ListenerLimits(Map.of("plaintext", 1, "other", 0), Map.of());
        try (LogLines log = new LogLines(AcceptGate.class);
                TestServer server =
                        new TestServer(new Connections(NO_LIMIT, NO_LIMIT, Map.of(), NO_LIMIT, -1, limits));
                FrameClient first = server.connect()) {
            assertServed(first);
            first.disconnect();
            try (FrameClient second = server.connect()) {
                assertServed(second);
            }
            assertThat(log.lines())
                    .singleElement()
                    .asString()
                    .contains("PLAINTEXT has the 1 connections")
                    .contains("its own max.connections");
        }
    }

    @Test
    void connectionsAboveTheRateLimitAreDelayed() throws Exception {
        try (TestServer server =
                new TestServer(new Connections(NO_LIMIT, NO_LIMIT, Map.of(), 2, -1, ListenerLimits.NONE))) {
            long startNs = System.nanoTime();
            for (int connection = 0; connection < 5; connection++) {
                try (FrameClient client = server.connect()) {
                    assertServed(client);
                }
            }
            assertThat(System.nanoTime() - startNs).isGreaterThanOrEqualTo(TimeUnit.SECONDS.toNanos(1));
        }
    }
}
