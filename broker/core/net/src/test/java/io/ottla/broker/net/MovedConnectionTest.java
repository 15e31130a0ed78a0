package io.ottla.broker.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.EventLoop;
import io.ottla.broker.net.tls.TestStores;
import io.ottla.broker.net.tls.TlsEndpoints;
import io.ottla.broker.net.tls.TlsLibrary;
import io.ottla.broker.net.tls.TlsSettings.ClientAuth;
import io.ottla.testkit.Await;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A connection moves between two I/O loops again and again, with requests in flight and bytes half read. */
@Timeout(120)
class MovedConnectionTest {
    private static final int MOVES = 100;
    private static final int IN_FLIGHT = 4;

    private interface Sender {
        void send(byte[] frame) throws Exception;
    }

    @Test
    void answersKeepTheirOrder() throws Exception {
        try (TestServer server = new TestServer();
                FrameClient client = server.connect()) {
            talkWhileMoving(server, client::sendBytes, client::readText);
        }
    }

    @ParameterizedTest
    @EnumSource
    @Tag("full")
    void encryptedAnswersKeepTheirOrder(TlsLibrary library, @TempDir Path folder) throws Exception {
        TestStores stores = new TestStores(folder);
        Path keys = stores.keys("broker");
        var settings = List.of(TestStores.settings(keys, stores.certificate(keys), ClientAuth.NONE));
        try (TlsEndpoints ofClient = TlsEndpoints.open(settings)) {
            library.choose();
            try (TlsEndpoints tls = TlsEndpoints.open(settings);
                    TestServer server = new TestServer(
                            new ListenAddress("SSL", "127.0.0.1", 0, false, tls.of("SSL"), Optional.empty()),
                            TestServer.UNLIMITED);
                    TlsClient client =
                            new TlsClient(server.address(), ofClient.of("SSL").orElseThrow())) {
                Sender sender = frame -> {
                    byte[] bytes = client.encrypt(frame);
                    client.sendRaw(ByteBuffer.wrap(bytes), bytes.length);
                };
                talkWhileMoving(server, sender, client::readText);
            }
        } finally {
            TlsLibrary.JAVA.choose();
        }
    }

    @Test
    void aClientThatLeavesDuringAMoveLeavesNothingBehind() throws Exception {
        try (TestServer server = new TestServer()) {
            for (int round = 0; round < MOVES; round++) {
                try (FrameClient client = server.connect()) {
                    client.sendTogether(List.of("first", "second"));
                    Exchange first = server.next();
                    Exchange second = server.next();
                    server.swapLoops();
                    first.answer(RawResponse.of("first"));
                    client.reset();
                    second.answer(RawResponse.of("second"));
                }
            }
            server.awaitConnections(0);
            server.awaitNoRequestBytes();
        }
    }

    @Test
    void aFailedWriteBeforeAMoveFreesTheUnfinishedRequest() throws Exception {
        try (TestServer server = new TestServer();
                FrameClient client = server.connect()) {
            client.send("first");
            Exchange first = server.next();
            client.sendBytes(Arrays.copyOf(FrameClient.frame(new byte[1_000]), 500));
            server.awaitRequestBytes(1_000);

            server.swapLoops();
            first.answer(RawResponse.of(new byte[16 << 20]));
            assertThat(client.socket().getInputStream().read()).isNotNegative();
            client.reset();

            Await.until(Duration.ofSeconds(30), () -> "free memory", () -> server.requestBytesInFlight() == 0);
        }
    }

    @Test
    void aStopRunsTheTasksThatStillWaitOnTheFormerLoop() throws Exception {
        AtomicBoolean hasRun = new AtomicBoolean();
        try (TestServer server = new TestServer();
                FrameClient client = server.connect()) {
            client.send("first");
            Exchange first = server.next();
            EventLoop former = first.connectionLoop();
            server.swapLoops();
            Runnable moveAndFallBehind = () -> {
                ConnectionLoop moving =
                        server.loops().of(former).connections().getFirst().loop();
                first.answer(RawResponse.of("first"));
                former.execute(
                        () -> moving.get().eventLoop().terminationFuture().awaitUninterruptibly(300));
                moving.execute(() -> hasRun.set(true));
            };
            former.submit(moveAndFallBehind).get();
        }
        assertThat(hasRun).isTrue();
    }

    /** Netty reads a socket once more after a pause, if it had found the socket ready before. */
    @Test
    void aRequestThatEndsDuringAMoveIsHandledAfterIt() throws Exception {
        try (TestServer server = new TestServer();
                FrameClient client = server.connect()) {
            client.send("first");
            Exchange first = server.next();
            EventLoop former = first.connectionLoop();
            byte[] second = FrameClient.frame("second".getBytes(StandardCharsets.UTF_8));
            server.swapLoops();

            Callable<Integer> handledDuringMove = () -> {
                Connection connection = server.loops().of(former).connections().getFirst();
                connection.reader().channelRead(null, Unpooled.wrappedBuffer(second, 0, 5));
                first.answer(RawResponse.of("first"));
                connection.reader().channelRead(null, Unpooled.wrappedBuffer(second, 5, 5));
                connection.endBurst();
                return server.requests.size();
            };

            assertThat(former.submit(handledDuringMove).get()).isZero();
            Exchange next = server.next();
            next.answer(RawResponse.of(TestServer.text(next)));
            assertThat(List.of(client.readText(), client.readText())).containsExactly("first", "second");
        }
    }

    private static void talkWhileMoving(TestServer server, Sender sender, Callable<String> reader) throws Exception {
        Random random = new Random(1);
        Queue<String> open = new ArrayDeque<>();
        EventLoop last = null;
        int moves = 0;
        while (moves < MOVES) {
            while (open.isEmpty() || (open.size() < IN_FLIGHT && random.nextBoolean())) {
                String text = (random.nextInt(10) + "x").repeat(1 << random.nextInt(15));
                open.add(text);
                sender.send(FrameClient.frame(text.getBytes(StandardCharsets.UTF_8)));
            }
            server.swapLoops();
            Exchange exchange = server.next();
            EventLoop present = exchange.connectionLoop();
            moves += present.equals(last) ? 0 : 1;
            last = present;
            String text = TestServer.text(exchange);
            exchange.releaseFrame();
            exchange.answer(RawResponse.of(text));
            assertThat(reader.call()).isEqualTo(open.remove());
        }
    }
}
