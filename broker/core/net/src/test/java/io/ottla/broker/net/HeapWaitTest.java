package io.ottla.broker.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.net.share.Claim;
import io.ottla.broker.net.share.SharedLimit;
import io.ottla.storage.budget.Sender;
import io.ottla.testkit.Await;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests requests that wait for a part of the heap, which another user holds. */
@Timeout(60)
class HeapWaitTest {
    private static final Sender GREEDY = Sender.ofUser("User:greedy");
    private static final InFlightLimits IMPATIENT = new InFlightLimits(100, 1 << 20, 1 << 20, 1 << 20, 20);

    private final SharedLimit heap = new SharedLimit(1, 0);

    @Test
    void aRequestIsHandledWhenTheHeapIsGivenBackAndLaterOnesKeepTheirOrder() throws Exception {
        Claim held = heap.take(GREEDY, 1).orElseThrow();
        try (TestServer server = new TestServer(TestServer.ROOMY, this::waitAndEcho);
                FrameClient client = server.connect()) {
            client.send("first");
            client.send("second");
            Await.until(heap::isAwaited);

            held.close();

            assertThat(client.readText()).isEqualTo("first");
            assertThat(client.readText()).isEqualTo("second");
            Await.until(() -> heap.largestHolder().isEmpty());
        }
    }

    @Test
    void aRequestGivesUpAndTheLargestHolderIsNamed() throws IOException {
        assertThat(heap.take(GREEDY, 1)).isPresent();
        try (TestServer server = new TestServer(IMPATIENT, this::waitAndEcho);
                FrameClient client = server.connect()) {
            assertThat(server.largestHolder()).isEmpty();

            client.send("first");

            assertThat(client.readText()).isEqualTo("late");
            assertThat(heap.isAwaited()).isFalse();
            assertThat(server.largestHolder()).contains(GREEDY);
        }
    }

    @Test
    void theRequestOfAClientThatHasLeftWaitsNoLonger() throws IOException {
        assertThat(heap.take(GREEDY, 1)).isPresent();
        var patient = new InFlightLimits(100, 1 << 20, 1 << 20, 1 << 20, 600_000);
        try (TestServer server = new TestServer(patient, new OneAtATime());
                FrameClient client = server.connect()) {
            client.send("first");
            Await.until(heap::isAwaited);

            client.disconnect();

            Await.until(() -> !heap.isAwaited());
            server.awaitNoRequestBytes();
        }
    }

    @Test
    void aLongPollAnswersEarlyWhenOthersNeedItsHeap() throws Exception {
        try (TestServer server = new TestServer(IMPATIENT);
                FrameClient client = server.connect()) {
            client.send("poll");
            Exchange poll = server.next();
            poll.keep(heap.take(poll.sender(), 1).orElseThrow());
            poll.whenHeapIsNeeded(() -> poll.answer(RawResponse.of("early")));

            heap.await(GREEDY, 1, granted -> {});

            assertThat(client.readText()).isEqualTo("early");
            Await.until(() -> heap.largestHolder().equals(Optional.of(GREEDY)));
        }
    }

    private void waitAndEcho(Exchange exchange) {
        exchange.awaitHeap(
                heap,
                1,
                () -> exchange.answer(RawResponse.of(TestServer.text(exchange))),
                () -> exchange.answer(RawResponse.of("late")));
    }

    private final class OneAtATime implements RequestHandler {
        @Override
        public void handle(Exchange exchange) {
            waitAndEcho(exchange);
        }

        @Override
        public Pipeline pipelineOf(int head) {
            return Pipeline.NONE;
        }
    }
}
