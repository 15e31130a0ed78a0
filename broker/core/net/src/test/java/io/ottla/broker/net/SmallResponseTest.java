package io.ottla.broker.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.PoolChunkMetric;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.ottla.broker.metrics.MetricsRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.GatheringByteChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests small responses, which an I/O loop writes from its own buffer straight to the socket. */
final class SmallResponseTest {
    private static final int PAGE_BYTES = 8192;
    private static final int CHUNK_PAGES_LOG2 = 8;
    private static final int CHUNK_BYTES = PAGE_BYTES << CHUNK_PAGES_LOG2;

    private final PooledByteBufAllocator pool =
            new PooledByteBufAllocator(true, 0, 1, PAGE_BYTES, CHUNK_PAGES_LOG2, 0, 0, false);
    private final IoLoop loop = new IoLoop(new EmbeddedChannel().eventLoop(), pool);
    private final NetworkContext network = new NetworkContext(
            exchange -> {},
            TestServer.ROOMY,
            new Backpressure(TestServer.ROOMY, () -> false),
            NetworkMetrics.of(new MetricsRegistry()),
            1 << 20,
            null,
            Set.of());
    private final Peer peer = new Peer();

    @AfterEach
    void allBuffersAreReleased() {
        loop.release();
        assertThat(pool.metric().directArenas().getFirst().numActiveAllocations())
                .isZero();
    }

    @Test
    void aReadySocketGetsTheResponsesWithoutTheChannel() throws Exception {
        peer.send("one", "two");

        assertThat(peer.queued).isEmpty();
        peer.assertReceived("one", "two");
        assertThat(peer.reportsOfSending).isOne();
    }

    @Test
    void theChannelSendsTheRestOfAResponse() throws Exception {
        peer.roomBytes = 9;

        peer.send("one", "two");

        assertThat(peer.writer.unsentResponses()).isEqualTo(2);
        peer.drain();
        peer.assertReceived("one", "two");
        assertThat(network.metrics().bytesOut().sum()).isEqualTo(14);
    }

    @Test
    void waitingResponsesCountWithAllTheMemoryThatTheyHold() throws Exception {
        peer.roomBytes = 0;

        peer.send("one");
        peer.send("two");

        int heldBytes =
                peer.queued.stream().mapToInt(part -> part.bytes().capacity()).sum();
        assertThat(peer.writer.unsentBytes()).isEqualTo(heldBytes).isGreaterThan(1_000);
        peer.drain();
        assertThat(peer.writer.unsentBytes()).isZero();
    }

    @Test
    void aResponseWaitsBehindOneThatTheChannelHolds() throws Exception {
        peer.roomBytes = 2;
        peer.send("one");
        peer.roomBytes = Integer.MAX_VALUE;

        peer.send("two");
        peer.drain();
        peer.send("three");

        peer.assertReceived("one", "two", "three");
    }

    @Test
    void anUnsentResponseKeepsItsBytesWhileOtherConnectionsSend() throws Exception {
        Peer other = new Peer();
        peer.roomBytes = 0;
        peer.send("mine");

        other.send("something else");
        peer.drain();

        peer.assertReceived("mine");
        other.assertReceived("something else");
    }

    @Test
    void aResponseMayBeLargerThanTheBufferOfTheLoop() throws Exception {
        String large = "x".repeat(100_000);

        peer.send(large);

        peer.assertReceived(large);
    }

    @Test
    void aFailedWriteIsLeftToTheChannel() throws Exception {
        peer.isOpen = false;

        peer.send("lost");

        assertThat(peer.queued).hasSize(1);
        assertThat(peer.reportsOfSending).isZero();
        peer.drain();
    }

    @Test
    void aChunkOfThePoolOutlastsABurstOfLargeRequests() throws Exception {
        peer.send("acknowledged");

        pool.directBuffer(CHUNK_BYTES / 2).release();

        List<PoolChunkMetric> chunks = new ArrayList<>();
        pool.metric().directArenas().getFirst().chunkLists().forEach(list -> list.forEach(chunks::add));
        assertThat(chunks).hasSize(1);
    }

    private record Queued(ByteBuf bytes, ChannelPromise promise) {}

    /** A connection's socket and channel. The channel holds what it gets until {@link #drain}. */
    private final class Peer extends ChannelOutboundHandlerAdapter implements GatheringByteChannel {
        private final ByteArrayOutputStream received = new ByteArrayOutputStream();
        private final Queue<Queued> queued = new ArrayDeque<>();
        private final ResponseWriter writer =
                new ResponseWriter(new EmbeddedChannel(this), network, loop::responseBuffer, this::countReport);
        private int roomBytes = Integer.MAX_VALUE;
        private boolean isOpen = true;
        private int reportsOfSending;

        private Peer() {
            writer.bypassHandlers(this);
        }

        private void countReport() {
            reportsOfSending++;
        }

        void send(String... responses) throws IOException {
            for (String response : responses) {
                writer.write(RawResponse.of(response).body());
            }
            writer.flush();
        }

        void drain() {
            for (Queued next = queued.poll(); next != null; next = queued.poll()) {
                received.writeBytes(ByteBufUtil.getBytes(next.bytes()));
                next.bytes().release();
                next.promise().setSuccess();
            }
        }

        void assertReceived(String... responses) {
            ByteArrayOutputStream frames = new ByteArrayOutputStream();
            for (String response : responses) {
                frames.writeBytes(FrameClient.frame(response.getBytes(StandardCharsets.UTF_8)));
            }
            assertThat(received.toByteArray()).isEqualTo(frames.toByteArray());
            assertThat(writer.unsentResponses()).isZero();
        }

        @Override
        public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
            queued.add(new Queued((ByteBuf) message, promise));
        }

        @Override
        public int write(ByteBuffer source) throws IOException {
            if (!isOpen) {
                throw new IOException("Broken pipe");
            }
            byte[] taken = new byte[Math.min(roomBytes, source.remaining())];
            source.get(taken);
            received.writeBytes(taken);
            roomBytes -= taken.length;
            return taken.length;
        }

        @Override
        public long write(ByteBuffer[] sources, int offset, int length) throws IOException {
            return write(sources[offset]);
        }

        @Override
        public long write(ByteBuffer[] sources) throws IOException {
            return write(sources[0]);
        }

        @Override
        public boolean isOpen() {
            return isOpen;
        }

        @Override
        public void close() {
            isOpen = false;
        }
    }
}
