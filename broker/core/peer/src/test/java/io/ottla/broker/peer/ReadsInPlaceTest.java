package io.ottla.broker.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ReadsInPlaceTest {
    private static final int BYTES = 500_000;

    private final ResponseFrames frames = new ResponseFrames(Optional.of(new ResponseBuffers(0, new TimerLoop())));
    private final ReadsInPlace reads = new ReadsInPlace(frames::awaitedBytes);
    private final Random random = new Random(1);

    @Test
    void responsesThatArriveInPiecesAreWholeAndOnlyTheirBeginningIsCopied() throws Exception {
        List<ByteBuffer> sent = List.of(body(BYTES), body(10), body(BYTES + 1));
        ByteBuffer socket = ByteBuffer.allocate(3 * BYTES);
        sent.forEach(body -> socket.putInt(body.remaining()).put(body.duplicate()));
        socket.flip();
        var handle = reads.newHandle();
        List<ByteBuffer> received = new ArrayList<>();
        long copiedBytes = 0;

        while (socket.hasRemaining()) {
            ByteBuf read = handle.allocate(UnpooledByteBufAllocator.DEFAULT);
            int count = Math.min(Math.min(read.writableBytes(), socket.remaining()), random.nextInt(3) * 30_000);
            read.writeBytes(socket.slice(socket.position(), count));
            socket.position(socket.position() + count);
            copiedBytes += read.maxCapacity() > BYTES ? count : 0;
            // Netty passes no empty read on.
            for (ByteBuffer bytes = count == 0 ? ByteBuffer.allocate(0) : reads.contentOf(read);
                    bytes.hasRemaining(); ) {
                Optional.ofNullable(frames.next(bytes, Integer.MAX_VALUE)).ifPresent(received::add);
            }
            read.release();
        }

        assertThat(received).isEqualTo(sent);
        assertThat(copiedBytes).isBetween(1L, 10_000L);
    }

    private ByteBuffer body(int size) {
        byte[] bytes = new byte[size];
        random.nextBytes(bytes);
        return ByteBuffer.wrap(bytes);
    }
}
