package io.ottla.broker.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.net.share.SharedLimit;
import io.ottla.storage.budget.Sender;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that a client gets answers in the order of its requests, even if the server finishes a later request first. The
 * test server answers requests that begin with {@code echo} by itself. The test answers all other requests.
 */
@Timeout(60)
class ResponseOrderTest {

    /** On a virtual thread, slow work would keep the few carrier threads from the requests of other connections. */
    @Test
    void aRequestThatHasWaitedDoesSlowWorkOnTheThreadsForIt() throws Exception {
        try (TestServer server = new TestServer();
                FrameClient client = server.connect()) {
            client.send("slow");
            Exchange slow = server.next();

            slow.await(() -> slow.offload(
                    () -> slow.answer(RawResponse.of(Thread.currentThread().getName()))));

            assertThat(client.readText()).startsWith("ottla-slow-request");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRequestThatWaitsForAnEventHoldsOnlyItsOwnConnection(boolean succeeds) throws Exception {
        try (TestServer server = new TestServer();
                FrameClient client = server.connect();
                FrameClient other = server.connect()) {
            client.send("waits");
            Exchange waits = server.next();
            CompletableFuture<Void> event = new CompletableFuture<>();
            Runnable work =
                    () -> waits.answer(RawResponse.of(Thread.currentThread().getName()));
            waits.connectionLoop().submit(() -> waits.offloadAfter(event, work)).get();

            client.send("later");
            other.send("echo other");
            assertThat(other.readText()).isEqualTo("echo other");
            other.send("sooner");
            server.next().answer(RawResponse.of("second"));
            assertThat(other.readText()).isEqualTo("second");

            boolean unused = succeeds ? event.complete(null) : event.cancel(false);
            assertThat(client.readText()).startsWith("ottla-slow-request");
            server.next().answer(RawResponse.of("third"));
            assertThat(client.readText()).isEqualTo("third");
        }
    }

    @Test
    void aSlowRequestIsNotOvertakenByTheNext() throws Exception {
        try (TestServer server = new TestServer();
                FrameClient client = server.connect()) {
            client.send("slow");
            client.send("echo fast");
            Exchange slow = server.next();

            assertThat(client.socket().getInputStream().available()).isZero();
            slow.answer(RawResponse.of("slow"));

            assertThat(client.readText()).isEqualTo("slow");
            assertThat(client.readText()).isEqualTo("echo fast");
        }
    }

    @Test
    void furtherRequestsAreReadWhileOthersAreInFlight() throws Exception {
        try (TestServer server = new TestServer();
                FrameClient client = server.connect()) {
            client.send("a");
            client.send("b");

            Exchange first = server.next();
            Exchange second = server.next();
            second.answer(RawResponse.of("B"));
            first.answer(RawResponse.of("A"));

            assertThat(client.readText()).isEqualTo("A");
            assertThat(client.readText()).isEqualTo("B");
        }
    }

    @Test
    void answersThatTheLoopGivesInOneGoAreSentTogether() throws Exception {
        try (TestServer server = new TestServer();
                FrameClient client = server.connect()) {
            client.send("a");
            client.send("b");
            Exchange first = server.next();
            Exchange second = server.next();
            List<String> events = Collections.synchronizedList(new ArrayList<>());
            whenEncoded(first, () -> events.add("a is encoded"));
            whenEncoded(second, () -> events.add("b is encoded"));
            first.connectionLoop().execute(() -> {
                first.answer(RawResponse.of("A"));
                second.answer(RawResponse.of("B"));
                events.add("both are given");
            });

            assertThat(client.readText()).isEqualTo("A");
            assertThat(client.readText()).isEqualTo("B");
            assertThat(events).containsExactly("both are given", "a is encoded", "b is encoded");
        }
    }

    @Test
    void aRequestIsToldThatItHoldsUpAnother() throws Exception {
        try (TestServer server = new TestServer();
                FrameClient client = server.connect()) {
            client.send("waits");
            Exchange waiting = server.next();
            waiting.whenNextArrives(() -> waiting.answer(RawResponse.of("gave way")));

            client.send("echo next");

            assertThat(client.readText()).isEqualTo("gave way");
            assertThat(client.readText()).isEqualTo("echo next");
        }
    }

    @Test
    void aRequestWithoutAResponseDoesNotBlockTheNext() throws Exception {
        try (TestServer server = new TestServer();
                FrameClient client = server.connect()) {
            client.send("fire and forget");
            client.send("echo");
            server.next().answer(new Answer.Nothing(0));

            assertThat(client.readText()).isEqualTo("echo");
        }
    }

    @Test
    void onlyTheFirstAnswerCounts() throws Exception {
        try (TestServer server = new TestServer();
                FrameClient client = server.connect()) {
            client.send("a");
            Exchange exchange = server.next();

            assertThat(exchange.answer(RawResponse.of("first"))).isTrue();
            assertThat(exchange.answer(RawResponse.of("second"))).isFalse();
            client.send("echo");

            assertThat(client.readText()).isEqualTo("first");
            assertThat(client.readText()).isEqualTo("echo");
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void answersFromSeveralThreadsKeepTheOrder(long seed) throws Exception {
        Random random = new Random(seed);
        try (TestServer server = new TestServer();
                FrameClient client = server.connect()) {
            for (int round = 0; round < 20; round++) {
                int count = 1 + random.nextInt(60);
                List<Exchange> open = new ArrayList<>();
                for (int number = 0; number < count; number++) {
                    client.send(round + "/" + number);
                }
                for (int number = 0; number < count; number++) {
                    open.add(server.next());
                }
                Collections.shuffle(open, random);
                List<Thread> threads = new ArrayList<>();
                for (int part = 0; part < 3; part++) {
                    List<Exchange> mine = open.subList(part * count / 3, (part + 1) * count / 3);
                    threads.add(Thread.ofPlatform()
                            .start(() -> mine.forEach(
                                    exchange -> exchange.answer(RawResponse.of(TestServer.text(exchange))))));
                }
                for (int number = 0; number < count; number++) {
                    assertThat(client.readText()).as("seed %s", seed).isEqualTo(round + "/" + number);
                }
                for (Thread thread : threads) {
                    thread.join();
                }
            }
        }
    }

    /** A request gives its part of the heap back when its answer is encoded. */
    private static void whenEncoded(Exchange exchange, Runnable action) {
        SharedLimit heap = new SharedLimit(1, 0);
        exchange.keep(heap.take(exchange.sender(), 1).orElseThrow());
        heap.await(Sender.ofUser("User:next"), 1, held -> action.run());
    }
}
