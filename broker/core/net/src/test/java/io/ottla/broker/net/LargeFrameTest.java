package io.ottla.broker.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.net.frame.FrameMemory;
import io.ottla.broker.refusal.RefusalLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests clients that send large frames, or only the beginning of a large frame. Their frames take a bounded part of the
 * memory, and do not delay other clients for long.
 */
@Timeout(120)
@Tag("full")
class LargeFrameTest {
    private static final int MIB = 1 << 20;
    private static final int FRAME_BYTES = 20 * MIB;

    /** Room for one frame of {@link #FRAME_BYTES}, but not for two. */
    private static final long TOTAL_BYTES = 32L * MIB;

    private static final int CLIENTS = 8;
    private static final long QUIET_MS = 100;
    private static final InFlightLimits LIMITS = new InFlightLimits(100, 1L << 30, TOTAL_BYTES);

    /**
     * Sends the size of a frame, and more than {@link FrameMemory#TRUSTED_BYTES} of its content. The broker then needs
     * memory for the whole frame.
     */
    private static void begin(FrameClient client) throws IOException {
        sendSize(client, FRAME_BYTES);
        client.sendBytes(new byte[FrameMemory.TRUSTED_BYTES + 1000]);
    }

    private static void sendSize(FrameClient client, int frameBytes) throws IOException {
        client.sendBytes(ByteBuffer.allocate(Integer.BYTES).putInt(frameBytes).array());
    }

    @Test
    void unfinishedLargeFramesDoNotDelaySmallRequests() throws Exception {
        List<FrameClient> unfinished = new ArrayList<>();
        try (TestServer server = new TestServer(LIMITS);
                FrameClient other = server.connect()) {
            for (int client = 0; client < CLIENTS; client++) {
                unfinished.add(server.connect());
                begin(unfinished.getLast());
            }
            server.awaitRequestBytes((long) CLIENTS * FrameMemory.TRUSTED_BYTES);
            TimeUnit.MILLISECONDS.sleep(QUIET_MS);

            assertThat(server.requestBytesInFlight()).isLessThanOrEqualTo(TOTAL_BYTES);
            other.send("echo");
            assertThat(other.readText()).isEqualTo("echo");
            for (FrameClient client : unfinished) {
                client.disconnect();
            }
            server.awaitNoRequestBytes();
        }
    }

    /**
     * The clients send only the sizes of their frames. Each frame is small enough to get all its memory before its
     * content arrives. Together the frames exceed the limit.
     */
    @Test
    void announcedFramesLeaveMemoryForSmallRequests() throws Exception {
        List<FrameClient> unfinished = new ArrayList<>();
        try (TestServer server = new TestServer(new InFlightLimits(100, 1L << 30, 8 * MIB));
                FrameClient other = server.connect()) {
            for (int client = 0; client < 10; client++) {
                unfinished.add(server.connect());
                sendSize(unfinished.getLast(), FrameMemory.TRUSTED_BYTES);
            }
            server.awaitRequestBytes(7 * MIB);
            TimeUnit.MILLISECONDS.sleep(QUIET_MS);

            other.send("echo");
            assertThat(other.readText()).isEqualTo("echo");
            for (FrameClient client : unfinished) {
                client.disconnect();
            }
        }
    }

    @Test
    void framesThatDoNotFitTogetherArriveInTurn() throws Exception {
        List<FrameClient> clients = new ArrayList<>();
        try (TestServer server = new TestServer(LIMITS)) {
            for (int client = 0; client < CLIENTS; client++) {
                FrameClient sender = server.connect();
                clients.add(sender);
                Thread unused = Thread.ofVirtual().start(() -> {
                    try {
                        sender.send(new byte[FRAME_BYTES]);
                    } catch (IOException e) {
                        throw new AssertionError(e);
                    }
                });
            }
            for (int client = 0; client < CLIENTS; client++) {
                Exchange arrived = server.next();
                assertThat(arrived.frameBytes()).isEqualTo(FRAME_BYTES);
                assertThat(server.requestBytesInFlight()).isLessThanOrEqualTo(TOTAL_BYTES);
                arrived.answer(new Answer.Nothing(0));
            }
            for (FrameClient client : clients) {
                client.disconnect();
            }
        }
    }

    /** The large frame arrives even if the slow client is never disconnected. */
    @Test
    void aSlowHugeFrameDoesNotDelayALargeOne() throws Exception {
        try (TestServer server = new TestServer(new InFlightLimits(100, 1L << 30, TOTAL_BYTES, 1L << 30, 3_600_000));
                FrameClient slow = server.connect();
                FrameClient other = server.connect()) {
            begin(slow);
            server.awaitRequestBytes(FRAME_BYTES);

            other.send(new byte[2 * MIB]);

            Exchange arrived = server.next();
            assertThat(arrived.frameBytes()).isEqualTo(2 * MIB);
            arrived.answer(new Answer.Nothing(0));
        }
    }

    @Test
    void aStalledClientIsDisconnectedWhenOthersWaitForItsMemory() throws Exception {
        try (LogLines log = new LogLines(RefusalLog.class);
                TestServer server = new TestServer(new InFlightLimits(100, 1L << 30, TOTAL_BYTES, 1L << 30, 1500));
                FrameClient slow = server.connect();
                FrameClient other = server.connect()) {
            begin(slow);
            server.awaitRequestBytes(FrameMemory.TRUSTED_BYTES + 1);
            Thread trickle = Thread.ofVirtual().start(() -> {
                try {
                    while (true) {
                        slow.sendBytes((byte) 0);
                        TimeUnit.MILLISECONDS.sleep(10);
                    }
                } catch (IOException | InterruptedException closed) {
                    Thread.currentThread().interrupt();
                }
            });

            other.send(new byte[FRAME_BYTES]);

            Exchange arrived = server.next();
            assertThat(arrived.frameBytes()).isEqualTo(FRAME_BYTES);
            arrived.answer(new Answer.Nothing(0));
            assertThat(slow.isClosedByBroker()).isTrue();
            trickle.join();
            assertThat(log.lines())
                    .singleElement()
                    .asString()
                    .contains("127.0.0.1:" + slow.socket().getLocalPort())
                    .contains("a frame of " + FRAME_BYTES + " bytes");
        }
    }
}
