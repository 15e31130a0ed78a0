package io.ottla.broker.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.budget.Sender;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests the limits on requests and responses in memory. At each limit, the broker stops reading from sockets until
 * there is room again.
 */
@Timeout(60)
@Tag("full")
class BackpressureTest {
    private static final long PLENTY = 1L << 30;

    /**
     * How long the tests check that no request arrives. On a slow machine, they may miss a late request, but they never
     * fail by mistake.
     */
    private static final long QUIET_MS = 100;

    private static void assertNoMoreRequests(TestServer server) throws InterruptedException {
        assertThat(server.requests.poll(QUIET_MS, TimeUnit.MILLISECONDS)).isNull();
    }

    private static void answer(Exchange exchange) {
        exchange.answer(RawResponse.of(TestServer.text(exchange)));
    }

    @Test
    void theRequestsInFlightOfAConnectionAreBounded() throws Exception {
        try (TestServer server = new TestServer(new InFlightLimits(4, PLENTY, PLENTY));
                FrameClient client = server.connect()) {
            for (int request = 0; request < 20; request++) {
                client.send("request " + request);
            }
            Exchange[] window = {server.next(), server.next(), server.next(), server.next()};
            assertNoMoreRequests(server);
            for (Exchange exchange : window) {
                answer(exchange);
            }
            // The broker may read more requests after each answer, but it never holds more than four.
            for (int request = window.length; request < 20; request++) {
                Exchange next = server.next();
                assertThat(server.requests.size()).isLessThan(window.length);
                answer(next);
            }
            for (int request = 0; request < 20; request++) {
                assertThat(client.readText()).isEqualTo("request " + request);
            }
        }
    }

    /**
     * At the limit, the broker usually reads the next request after it has sent a response. A Produce request with
     * {@code acks=0} gets no response. The broker must then read the next request all the same.
     */
    @Test
    void aConnectionAtItsLimitReadsOnAfterRequestsWithoutAResponse() throws Exception {
        List<Exchange> burst = new ArrayList<>();
        RequestHandler silent = new RequestHandler() {
            @Override
            public void handle(Exchange exchange) {
                if (TestServer.text(exchange).equals("last")) {
                    exchange.answer(RawResponse.of("done"));
                } else {
                    burst.add(exchange);
                }
            }

            @Override
            public void endBurst() {
                burst.forEach(exchange -> exchange.answer(new Answer.Nothing(0)));
                burst.clear();
            }
        };
        try (TestServer server = new TestServer(new InFlightLimits(2, PLENTY, PLENTY), silent);
                FrameClient client = server.connect()) {
            client.sendTogether(List.of("1", "2", "3", "4", "5", "6", "7", "last"));
            assertThat(client.readText()).isEqualTo("done");
        }
    }

    /** Each answer makes room for the next request. A call for each of them would overflow the loop's stack. */
    @Test
    void aConnectionAtItsLimitGetsThroughThousandsOfRequestsFromOneRead() throws Exception {
        List<String> requests = Collections.nCopies(8_000, "echo");
        try (TestServer server = new TestServer(new InFlightLimits(1, PLENTY, PLENTY));
                FrameClient client = server.connect()) {
            client.sendTogether(requests);

            for (String request : requests) {
                assertThat(client.readText()).isEqualTo(request);
            }
        }
    }

    @Test
    void aConnectionAtItsLimitDoesNotDelayOthers() throws Exception {
        try (TestServer server = new TestServer(new InFlightLimits(1, PLENTY, PLENTY));
                FrameClient greedy = server.connect();
                FrameClient other = server.connect()) {
            greedy.send("one");
            greedy.send("two");
            Exchange one = server.next();
            other.send("echo");

            assertThat(other.readText()).isEqualTo("echo");
            assertNoMoreRequests(server);
            answer(one);
            answer(server.next());
            assertThat(greedy.readText()).isEqualTo("one");
            assertThat(greedy.readText()).isEqualTo("two");
        }
    }

    @Test
    void theBytesOfAConnectionAreBounded() throws Exception {
        byte[] large = new byte[100_000];
        try (TestServer server = new TestServer(new InFlightLimits(100, 150_000, PLENTY));
                FrameClient client = server.connect()) {
            Thread sender = sendInBackground(client, large, 6);
            for (int request = 0; request < 6; request += 2) {
                Exchange first = server.next();
                Exchange second = server.next();
                assertNoMoreRequests(server);
                first.answer(new Answer.Nothing(0));
                second.answer(new Answer.Nothing(0));
            }
            sender.join();
        }
    }

    @Test
    void theBytesOfAllConnectionsTogetherAreBounded() throws Exception {
        byte[] large = new byte[100_000];
        try (TestServer server = new TestServer(new InFlightLimits(100, PLENTY, 250_000));
                FrameClient one = server.connect();
                FrameClient other = server.connect()) {
            one.send(large);
            one.send(large);
            Exchange first = server.next();
            Exchange second = server.next();
            other.send(large);
            assertNoMoreRequests(server);

            first.answer(new Answer.Nothing(0));
            Exchange waited = server.next();

            assertThat(waited.frameBytes()).isEqualTo(large.length);
            second.answer(new Answer.Nothing(0));
            waited.answer(new Answer.Nothing(0));
        }
    }

    /** An eighth of the memory is for small frames only. */
    @Test
    void largeFramesLeaveMemoryForSmallOnes() {
        int totalBytes = 3_000_000;
        Backpressure memory = new Backpressure(new InFlightLimits(100, PLENTY, totalBytes), () -> false);

        assertThat(memory.takeBeginning(1 << 20, 0)).isTrue();
        assertThat(memory.takeBeginning(1 << 20, 0)).isTrue();
        assertThat(memory.takeBeginning(1 << 20, 0)).isFalse();
        for (int takenBytes = 0; takenBytes < totalBytes / 8; takenBytes += 200) {
            assertThat(memory.takeBeginning(200, 0)).isTrue();
        }
    }

    @Test
    void aRequestThatReleasesItsFrameEarlyMakesRoom() throws Exception {
        byte[] large = new byte[100_000];
        try (TestServer server = new TestServer(new InFlightLimits(100, PLENTY, 50_000));
                FrameClient one = server.connect();
                FrameClient other = server.connect()) {
            one.send(large);
            Exchange parked = server.next();
            parked.connectionLoop().submit(parked::releaseFrame).sync();

            other.send("echo");

            assertThat(other.readText()).isEqualTo("echo");
            parked.answer(new Answer.Nothing(0));
        }
    }

    @Test
    void nothingIsReadWhileTheShardsAreBehind() throws Exception {
        try (TestServer server = new TestServer();
                FrameClient client = server.connect()) {
            server.overloaded.set(true);
            client.send("echo later");
            TimeUnit.MILLISECONDS.sleep(QUIET_MS);
            assertThat(client.socket().getInputStream().available()).isZero();

            server.overloaded.set(false);

            assertThat(client.readText()).isEqualTo("echo later");
        }
    }

    /**
     * A request is in flight until its response is sent. A client that reads no responses soon reaches the limit, and
     * the broker then reads no more of its requests.
     */
    @Test
    void aClientThatLeavesItsResponsesUnreadIsNotRead() throws Exception {
        byte[] large = new byte[1 << 20];
        try (TestServer server = new TestServer(new InFlightLimits(8, PLENTY, PLENTY));
                FrameClient client = server.connect()) {
            int requests = 200;
            Thread sender = sendInBackground(client, new byte[] {1}, requests);
            int answered = 0;
            for (Exchange next = server.next();
                    next != null;
                    next = server.requests.poll(QUIET_MS, TimeUnit.MILLISECONDS)) {
                next.answer(RawResponse.of(large));
                answered++;
            }
            assertThat(answered).as("requests read before the client reads").isLessThan(requests);

            for (int response = 0; response < answered; response++) {
                assertThat(client.read()).hasSize(large.length);
            }
            for (int response = answered; response < requests; response++) {
                server.next().answer(RawResponse.of(large));
                assertThat(client.read()).hasSize(large.length);
            }
            sender.join();
        }
    }

    /**
     * The deaf clients do not read their responses, and fill the memory for responses. A client that reads is still
     * served. The deaf clients get no more responses, and are disconnected in the end.
     */
    @Test
    void unreadResponsesOfAllClientsShareOneLimit() throws Exception {
        byte[] moreThanASocketHolds = new byte[32 << 20];
        InFlightLimits limits = new InFlightLimits(100, PLENTY, PLENTY, 8 << 20, 1_000);
        try (TestServer server = new TestServer(limits);
                FrameClient reading = server.connect();
                FrameClient deaf = server.connect();
                FrameClient alsoDeaf = server.connect()) {
            for (FrameClient client : List.of(deaf, alsoDeaf)) {
                client.send("one");
                server.next().answer(RawResponse.of(moreThanASocketHolds));
                // The first byte arrives after the broker has counted the response.
                assertThat(client.socket().getInputStream().read()).isNotNegative();
            }
            deaf.send("two");
            assertNoMoreRequests(server);

            for (int request = 0; request < 10; request++) {
                reading.send("mine");
                server.next().answer(RawResponse.of(new byte[1 << 20]));
                assertThat(reading.read()).hasSize(1 << 20);
            }
            server.awaitConnections(1);
        }
    }

    @Test
    void aThrottledConnectionIsAnsweredAndThenMuted() throws Exception {
        try (TestServer server = new TestServer();
                FrameClient client = server.connect()) {
            client.send("too much");
            long startNs = System.nanoTime();
            server.next().answer(new Answer.Send(new RawResponse(new byte[] {42}), 300));
            assertThat(client.read()).containsExactly(42);

            client.send("echo");

            assertThat(client.readText()).isEqualTo("echo");
            assertThat(System.nanoTime() - startNs).isGreaterThanOrEqualTo(TimeUnit.MILLISECONDS.toNanos(300));
        }
    }

    @Test
    void aShortThrottleTimeLeavesALongerOneInForce() throws Exception {
        try (TestServer server = new TestServer();
                FrameClient client = server.connect()) {
            client.sendTogether(List.of("far too much", "too much"));
            Exchange first = server.next();
            Exchange second = server.next();
            long startNs = System.nanoTime();
            first.answer(new Answer.Nothing(300));
            second.answer(new Answer.Send(new RawResponse(new byte[] {42}), 1));
            assertThat(client.read()).containsExactly(42);

            client.send("echo");

            assertThat(client.readText()).isEqualTo("echo");
            assertThat(System.nanoTime() - startNs).isGreaterThanOrEqualTo(TimeUnit.MILLISECONDS.toNanos(300));
        }
    }

    private static Thread sendInBackground(FrameClient client, byte[] body, int times) {
        return Thread.ofPlatform().start(() -> {
            try {
                for (int time = 0; time < times; time++) {
                    client.send(body);
                }
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        });
    }

    @Test
    void aSenderThatHoldsLittleGetsInWhileAGreedyOneWaits() {
        int frameBytes = 1 << 20;
        Backpressure memory = new Backpressure(new InFlightLimits(100, PLENTY, 32L * frameBytes), () -> false);
        Sender greedy = Sender.ofUser("User:greedy");
        while (memory.takeBeginning(frameBytes, memory.extraBytesOf(greedy, frameBytes))) {
            memory.charge(greedy, frameBytes);
        }

        assertThat(memory.requestBytes()).isEqualTo(28L * frameBytes);
        assertThat(memory.takeBeginning(frameBytes, memory.extraBytesOf(Sender.ofUser("User:other"), frameBytes)))
                .isTrue();
    }
}
