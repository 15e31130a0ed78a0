package io.ottla.broker.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.stream.ChunkedWriteHandler;
import io.ottla.broker.metrics.MetricsRegistry;
import io.ottla.broker.net.frame.FrameAssembler;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.log.read.LogSlice;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * The records of many partitions are sent in few pieces, and their files and buffers are always released. The writer
 * works as for TLS, unless a test calls {@link #withoutEncryption}.
 */
class ResponsePiecesTest {
    private final SimulatedDisk disk = new SimulatedDisk(1);
    private final UnpooledByteBufAllocator buffers = new UnpooledByteBufAllocator(true);
    private final SlowChannel channel = new SlowChannel();
    private final List<ByteBuffer> expected = new ArrayList<>();
    private StoredRecords stored;
    private ResponseWriter writer;

    /** Takes pieces only when the test says so. */
    private static final class SlowChannel extends EmbeddedChannel {
        private final ByteBuf received = Unpooled.buffer();

        @Override
        protected void doWrite(ChannelOutboundBuffer unsent) {}

        private void takePiece() {
            ChannelOutboundBuffer unsent = unsafe().outboundBuffer();
            received.writeBytes((ByteBuf) unsent.current());
            unsent.remove();
            runPendingTasks();
        }

        private List<ByteBuffer> records() {
            return StoredRecords.records(ByteBufUtil.getBytes(received.skipBytes(Integer.BYTES)));
        }
    }

    @BeforeEach
    void connect() throws IOException {
        stored = new StoredRecords(disk, Path.of("/data/t-0").toAbsolutePath());
        channel.config().setAllocator(buffers);
        channel.pipeline().addLast(new ChunkedWriteHandler());
        Backpressure backpressure = new Backpressure(TestServer.ROOMY, () -> false);
        NetworkContext network = new NetworkContext(
                exchange -> {},
                TestServer.ROOMY,
                backpressure,
                NetworkMetrics.of(new MetricsRegistry()),
                0,
                null,
                Set.of());
        writer = new ResponseWriter(channel, network, buffers::directBuffer, () -> {});
    }

    @AfterEach
    void everythingIsReleased() {
        channel.finishAndReleaseAll();
        disk.heal();
        stored.close();
        assertThat(disk.openFiles()).isZero();
        assertThat(buffers.metric().usedDirectMemory()).isZero();
        assertThat(writer.unsentBytes()).isZero();
        assertThat(writer.unsentResponses()).isZero();
    }

    private void withoutEncryption() throws IOException {
        try (SocketChannel onlyForSmallResponses = SocketChannel.open()) {
            writer.bypassHandlers(onlyForSmallResponses);
        }
    }

    /** A response with 10 KB for each partition. */
    private ResponseBody response(int partitions) throws IOException {
        List<LogSlice> slices = new ArrayList<>();
        for (int partition = 0; partition < partitions; partition++) {
            slices.add(stored.slice(stored.append(10_000, new Random(partition))));
            expected.add(ByteBuffer.wrap(StoredRecords.bytes(slices.getLast())));
        }
        return StoredRecords.response(slices);
    }

    private void send(ResponseBody body) throws IOException {
        writer.write(body);
        writer.flush();
    }

    private void breakDisk() {
        disk.inject((operation, path) -> Optional.of(new IOException("Input/output error")));
    }

    @Test
    void smallSlicesShareOnePieceWithoutEncryption() throws IOException {
        withoutEncryption();
        send(response(20));

        channel.takePiece();

        assertThat(channel.records()).isEqualTo(expected);
    }

    @Test
    void aClientThatTakesPiecesIsNotStalled() throws IOException {
        send(response(120));

        for (int piece = 0; piece < 5; piece++) {
            assertThat(writer.checkForStall()).isFalse();
            channel.takePiece();
        }

        assertThat(channel.records()).isEqualTo(expected);
    }

    @Test
    void aStalledClientHoldsOnePieceWhichCountsAsUnsent() throws IOException {
        send(response(60));

        for (int check = 0; check < FrameAssembler.STALLED_CHECKS; check++) {
            assertThat(writer.checkForStall()).isFalse();
        }

        assertThat(writer.checkForStall()).isTrue();
        assertThat(writer.unsentBytes())
                .isEqualTo(buffers.metric().usedDirectMemory())
                .isLessThan(2L * ResponsePieces.PIECE_BYTES);
    }

    @Test
    void eachPieceWaitsForAnotherTurnOfTheLoop() throws IOException {
        try (ResponsePieces pieces =
                new ResponsePieces(response(60).encode(ByteBuffer::allocate), () -> {}).takingTurnsOn(channel)) {
            for (int piece = 1; piece <= 2; piece++) {
                pieces.readChunk(buffers).release();
                assertThat(pieces.readChunk(buffers)).isNull();
                assertThat(pieces.progress()).isEqualTo((long) piece * ResponsePieces.PIECE_BYTES);
                channel.runPendingTasks();
            }
        }
    }

    @Test
    void aResponseForAClosedChannelIsDropped() throws IOException {
        channel.finishAndReleaseAll();

        send(response(2));

        assertThat(writer.unsentResponses()).isZero();
    }

    @Test
    void aFailedReadOfALaterPieceClosesTheChannel() throws IOException {
        send(response(30));
        breakDisk();

        channel.takePiece();

        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void aFailedReadWithoutEncryptionIsThrown() throws IOException {
        withoutEncryption();
        ResponseBody body = response(8);
        breakDisk();

        assertThatThrownBy(() -> send(body)).isInstanceOf(IOException.class);
    }
}
