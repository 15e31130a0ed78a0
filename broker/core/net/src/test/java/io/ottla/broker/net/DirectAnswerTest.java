package io.ottla.broker.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.EventLoop;
import io.ottla.broker.metrics.traffic.TrafficAmount;
import io.ottla.broker.metrics.traffic.TrafficReport;
import io.ottla.broker.net.dispatch.MessageResponse;
import io.ottla.broker.refusal.RefusalLog;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.log.read.LogSlice;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.EncodedMessage;
import io.ottla.wire.message.CreateTopicsResponse;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests responses that the answering thread writes to the socket itself. Here, this is the thread of the test. */
final class DirectAnswerTest {
    private static final long PATIENCE_S = 30;

    /** The loops of this server have no timers during a test, so only requests and answers wake them. */
    private static final InFlightLimits SLEEPY =
            new InFlightLimits(128, 1L << 30, 1L << 30, 1L << 30, TimeUnit.HOURS.toMillis(1));

    private final LinkedBlockingQueue<Exchange> requests = new LinkedBlockingQueue<>();
    private final CompletableFuture<Void> loopsGoOn = new CompletableFuture<>();
    private final TestServer server = new TestServer(SLEEPY, this::handle);
    private final FrameClient client = server.connect();

    DirectAnswerTest() throws IOException {}

    private void handle(Exchange exchange) {
        String request = TestServer.text(exchange);
        if (request.equals("race")) {
            exchange.expectAnswerSoon();
        }
        if (!request.equals("keep")) {
            exchange.releaseFrame();
        }
        requests.add(exchange);
    }

    @AfterEach
    void stop() throws IOException {
        loopsGoOn.complete(null);
        client.close();
        server.close();
    }

    @Test
    void aSmallResponseWithRecordsArrivesWithoutTheLoop() throws Exception {
        SimulatedDisk disk = new SimulatedDisk(1);
        StoredRecords stored = new StoredRecords(disk, Path.of("/data/t-0"));
        LogSlice slice = stored.slice(stored.append(1_000, new Random(1)));
        ByteBuffer records = ByteBuffer.wrap(StoredRecords.bytes(slice));
        Exchange exchange = ask(client, "fetch");
        hold(exchange.connectionLoop());

        exchange.answer(new Answer.Send(StoredRecords.response(List.of(slice)), 0));

        assertThat(StoredRecords.records(client.read())).containsExactly(records);
        stored.close();
        assertThat(disk.openFiles()).isZero();
    }

    @Test
    void theLoopSendsTheRestOfAResponseThatTheSocketTookInPart() throws Exception {
        Random random = new Random(1);
        List<byte[]> sent = new ArrayList<>();
        Exchange exchange;
        do {
            byte[] response = new byte[DirectSender.BYTES_MAX - 7];
            random.nextBytes(response);
            sent.add(response);
            assertThat(sent).as("responses that the socket has taken").hasSizeLessThan(10_000);
            exchange = ask(client, "fill");
            exchange.answer(RawResponse.of(response));
        } while (exchange.isSent());
        ask(client, "last").answer(RawResponse.of("end"));

        assertThat(sent).hasSizeGreaterThan(1);
        for (byte[] response : sent) {
            assertThat(client.read()).isEqualTo(response);
        }
        assertThat(client.readText()).isEqualTo("end");
    }

    @Test
    void aResponseCountsAsTrafficAlthoughOnlyTheNextRequestWakesTheLoop() throws Exception {
        TrafficSource source = server.countTraffic();
        try (FrameClient counted = server.connect()) {
            for (int count = 0; count < 20; count++) {
                ask(counted, "request").answer(RawResponse.of("response"));
                assertThat(counted.readText()).isEqualTo("response");
            }
            ask(counted, "unanswered");

            List<TrafficReport> ofLoops =
                    source.take().stream().map(CompletableFuture::join).toList();
            TrafficAmount total = TrafficReport.sum(ofLoops).total();
            assertThat(total.requests()).isEqualTo(20);
            assertThat(total.sentBytes()).isEqualTo(20.0 * (Integer.BYTES + "response".length()));
        }
    }

    @Test
    void aLaterAnswerThatIsReadyFollowsTheFirst() throws Exception {
        Exchange first = ask(client, "first");
        Exchange second = ask(client, "second");
        second.answer(RawResponse.of("two"));
        awaitTasks(first.connectionLoop());

        answerThroughTheLoop(first, RawResponse.of("one"));

        assertThat(client.readText()).isEqualTo("one");
        assertThat(client.readText()).isEqualTo("two");
    }

    /** The next request often arrives while the answering thread is still at work. */
    @Test
    void responsesKeepTheirOrderWhenRequestsRaceWithAnswers() throws Exception {
        int count = 5_000;
        CompletableFuture<Void> answering = CompletableFuture.runAsync(
                () -> {
                    for (int number = 0; number < count; number++) {
                        next().answer(RawResponse.of("r" + number));
                    }
                },
                Thread.ofPlatform()::start);
        Random random = new Random(1);
        for (int read = 0, asked = 0; read < count; ) {
            if (asked < count && (asked == read || random.nextInt(4) == 0)) {
                client.send("race");
                asked++;
            } else {
                assertThat(client.readText()).isEqualTo("r" + read++);
            }
        }
        answering.get(PATIENCE_S, TimeUnit.SECONDS);
    }

    @Test
    void aRequestThatHoldsMemoryGivesItBackWithItsAnswer() throws Exception {
        ask(client, "keep").answer(RawResponse.of("done"));

        assertThat(client.readText()).isEqualTo("done");
        server.awaitNoRequestBytes();
    }

    @Test
    void largeAndThrottledResponsesAreLeftToTheLoop() throws Exception {
        Answer large = RawResponse.of(new byte[DirectSender.BYTES_MAX + 1]);
        Answer throttled = new Answer.Send(new RawResponse(new byte[1]), 1);
        for (Answer answer : List.of(large, throttled)) {
            answerThroughTheLoop(ask(client, "any"), answer);

            assertThat(client.read()).isNotEmpty();
        }
    }

    /** The answering thread encodes the first size, the loop the second, and a thread for slow work the third. */
    @ParameterizedTest
    @ValueSource(ints = {1, DirectSender.BYTES_MAX + 1, 1 << 20})
    void aResponseThatCannotBeEncodedIsRecordedAsAFailure(int size) throws Exception {
        try (LogLines log = new LogLines(RefusalLog.class)) {
            ask(client, "any").answer(new Answer.Send(new Unencodable(size), 0));

            assertThat(client.isClosedByBroker()).isTrue();
            assertThat(log.warnings()).singleElement().asString().startsWith("Failed in a request");
        }
    }

    private record Unencodable(int size) implements ResponseBody {
        @Override
        public int externalSize() {
            return 0;
        }

        @Override
        public EncodedMessage encode(IntFunction<ByteBuffer> allocator) {
            throw new IllegalStateException("a field is missing");
        }
    }

    @Test
    void manyAnswersAtOnceAreLeftToTheLoop() throws Exception {
        List<FrameClient> clients = new ArrayList<>();
        List<Exchange> exchanges = new ArrayList<>();
        for (int number = 0; number < 20; number++) {
            clients.add(server.connect());
            exchanges.add(ask(clients.getLast(), "wait"));
        }
        List<EventLoop> loops =
                exchanges.stream().map(Exchange::connectionLoop).distinct().toList();
        for (EventLoop loop : loops) {
            hold(loop);
        }

        exchanges.forEach(exchange -> exchange.answer(RawResponse.of("news")));

        assertThat(exchanges).filteredOn(Exchange::isSent).hasSize(loops.size() * IoLoop.DIRECT_ANSWERS_MAX);
        loopsGoOn.complete(null);
        for (FrameClient waiting : clients) {
            assertThat(waiting.readText()).isEqualTo("news");
            waiting.close();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aStoppingServerClosesTheConnectionAfterTheLastAnswer(int requestsInFlight) throws Exception {
        List<Exchange> exchanges = new ArrayList<>();
        for (int number = 0; number < requestsInFlight; number++) {
            exchanges.add(ask(client, "slow"));
        }
        assertThat(server.drain(Duration.ZERO)).isFalse();

        for (Exchange exchange : exchanges) {
            awaitTasks(exchange.connectionLoop());
            answerThroughTheLoop(exchange, RawResponse.of("late"));
            assertThat(client.readText()).isEqualTo("late");
        }
        assertThat(client.isClosedByBroker()).isTrue();
    }

    @Test
    void aBadFrameClosesTheConnectionAfterTheAnswerBeforeIt() throws Exception {
        Exchange exchange = ask(client, "slow");
        client.sendBytes((byte) -1, (byte) -1, (byte) -1, (byte) -1);
        server.awaitBadFrame();
        awaitTasks(exchange.connectionLoop());

        answerThroughTheLoop(exchange, RawResponse.of("late"));

        assertThat(client.readText()).isEqualTo("late");
        assertThat(client.isClosedByBroker()).isTrue();
    }

    @Test
    void aResponseThatCannotBeEncodedClosesTheConnection() throws Exception {
        CreateTopicsResponse broken = new CreateTopicsResponse().topics(Collections.singletonList(null));

        ask(client, "create").answer(new Answer.Send(new MessageResponse(ApiKey.CREATE_TOPICS, 7, 0, broken), 0));

        assertThat(client.isClosedByBroker()).isTrue();
    }

    @Test
    void anAnswerToAClientThatHasGoneIsDropped() throws Exception {
        Exchange exchange = ask(client, "gone");
        client.reset();
        server.awaitConnections(0);

        assertThat(exchange.answer(RawResponse.of("late"))).isTrue();
        assertThat(exchange.isSent()).isFalse();
    }

    private static void answerThroughTheLoop(Exchange exchange, Answer answer) {
        exchange.answer(answer);
        assertThat(exchange.answer()).as("the answer that the loop gets").isSameAs(answer);
    }

    /** Sends a request, and waits until the loop has done all its work for it. */
    private Exchange ask(FrameClient from, String request) throws Exception {
        from.send(request);
        Exchange exchange = next();
        awaitTasks(exchange.connectionLoop());
        return exchange;
    }

    private Exchange next() {
        try {
            Exchange exchange = requests.poll(PATIENCE_S, TimeUnit.SECONDS);
            assertThat(exchange).as("a request").isNotNull();
            return exchange;
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private static void awaitTasks(EventLoop loop) throws Exception {
        loop.submit(() -> {}).get(PATIENCE_S, TimeUnit.SECONDS);
    }

    /** Keeps the loop from all work until {@link #loopsGoOn} is completed. */
    private void hold(EventLoop loop) throws InterruptedException {
        CountDownLatch held = new CountDownLatch(1);
        loop.execute(() -> {
            held.countDown();
            loopsGoOn.join();
        });
        assertThat(held.await(PATIENCE_S, TimeUnit.SECONDS)).isTrue();
    }
}
