package io.ottla.broker.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the memory for responses that are encoded outside the I/O loops. */
@Timeout(60)
class LargeResponsesTest {
    /** More than the buffers of two sockets take. */
    private static final byte[] LARGE = new byte[24 << 20];

    static {
        new Random(1).nextBytes(LARGE);
    }

    @Test
    void aLargeResponseKeepsItsPlaceAmongSmallOnes() throws Exception {
        try (TestServer server = new TestServer();
                FrameClient client = server.connect()) {
            client.sendTogether(List.of("echo before", "large", "echo after"));

            server.next().answer(RawResponse.of(LARGE));

            assertThat(client.readText()).isEqualTo("echo before");
            assertThat(client.read()).isEqualTo(LARGE);
            assertThat(client.readText()).isEqualTo("echo after");
        }
    }

    @Test
    void clientsThatDoNotReadGetOnlyTheResponsesThatFit() throws Exception {
        List<FrameClient> stuck = new ArrayList<>();
        try (TestServer server = new TestServer(limits(600_000));
                FrameClient other = server.connect()) {
            for (int count = 0; count < 8; count++) {
                stuck.add(ask(server, "stuck", LARGE));
                awaitFirstBytes(stuck.getFirst());
            }
            other.send("modest");
            Exchange modest = server.next();
            modest.noteClientId("other");
            modest.answer(RawResponse.of(new byte[1 << 20]));

            assertThat(other.read()).hasSize(1 << 20);
            assertThat(server.bufferBytes()).isLessThan(2L * LARGE.length);
            readAtOnce(stuck);
        }
    }

    @Test
    void aClientThatDoesNotReadIsClosedWhenAnotherResponseWaits() throws Exception {
        try (TestServer server = new TestServer(limits(100));
                FrameClient stuck = awaitFirstBytes(ask(server, "stuck", LARGE));
                FrameClient other = ask(server, "other", LARGE)) {

            assertThat(other.read()).hasSameSizeAs(LARGE);
            assertThat(stuck.read().length).isLessThan(LARGE.length);
        }
    }

    @Test
    void aLaterResponseDoesNotTakeTheMemoryOfAnEarlierOne() throws Exception {
        try (TestServer server = new TestServer(limits(600_000));
                FrameClient client = server.connect()) {
            client.sendTogether(List.of("first", "second"));
            Exchange first = server.next();
            Exchange second = server.next();

            second.answer(RawResponse.of(LARGE));
            first.answer(RawResponse.of(LARGE));

            assertThat(client.read()).hasSameSizeAs(LARGE);
            assertThat(client.read()).hasSameSizeAs(LARGE);
        }
    }

    @Test
    void aResponseBehindAnUnansweredRequestLeavesTheMemoryToOthers() throws Exception {
        try (TestServer server = new TestServer(limits(600_000));
                FrameClient waiting = server.connect()) {
            waiting.sendTogether(List.of("first", "second"));
            Exchange first = server.next();
            server.next().answer(RawResponse.of(LARGE));

            try (FrameClient other = ask(server, "other", LARGE)) {
                assertThat(other.read()).hasSameSizeAs(LARGE);
            } finally {
                first.answer(RawResponse.of("late"));
            }
            assertThat(waiting.readText()).isEqualTo("late");
            assertThat(waiting.read()).hasSameSizeAs(LARGE);
        }
    }

    /** The responses of different connections get their memory in any order, so no client may wait for another. */
    private static void readAtOnce(List<FrameClient> clients) throws Exception {
        List<Callable<Integer>> reads = new ArrayList<>();
        for (FrameClient client : clients) {
            reads.add(() -> {
                try (client) {
                    return client.read().length;
                }
            });
        }
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            for (Future<Integer> read : threads.invokeAll(reads)) {
                assertThat(read.get()).isEqualTo(LARGE.length);
            }
        }
    }

    /** Returns when the client's response has its memory. */
    private static FrameClient awaitFirstBytes(FrameClient client) {
        Await.until(() -> {
            try {
                return client.socket().getInputStream().available() > 0;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        return client;
    }

    /** Has room for one large response. All responses together never reach their limit. */
    private static InFlightLimits limits(long stalledMs) {
        return new InFlightLimits(100, 1L << 30, 1L << 30, 3L * LARGE.length, stalledMs);
    }

    private static FrameClient ask(TestServer server, String clientId, byte[] response)
            throws IOException, InterruptedException {
        FrameClient client = server.connect();
        client.send("large");
        Exchange exchange = server.next();
        exchange.noteClientId(clientId);
        exchange.answer(RawResponse.of(response));
        return client;
    }
}
