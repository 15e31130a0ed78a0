package io.ottla.broker.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests when a large response reuses the memory of an earlier one. Each byte of a response has the same value. */
class ResponseBuffersTest {
    private static final int BYTES = 100_000;
    private static final int SPARE_BYTES = 1 << 20;

    private final TimerLoop loop = new TimerLoop();
    private final ResponseBuffers buffers = new ResponseBuffers(SPARE_BYTES, loop);

    private record Response(ByteBuffer bytes, Runnable free) {}

    /** Receives a response on a new connection. */
    private Response receive(int size, int content) throws Exception {
        ResponseFrames frames = new ResponseFrames(Optional.of(buffers));
        ByteBuffer sent = ByteBuffer.allocate(Integer.BYTES + size).putInt(size).put(filled(size, content));
        ByteBuffer response = frames.next(sent.flip(), Integer.MAX_VALUE);
        assertThat(response).isEqualTo(filled(size, content));
        return new Response(response.slice(), frames.freeing(response));
    }

    private static ByteBuffer filled(int size, int content) {
        byte[] bytes = new byte[size];
        Arrays.fill(bytes, (byte) content);
        return ByteBuffer.wrap(bytes);
    }

    @Test
    void aResponseKeepsItsMemoryUntilItIsFreed() throws Exception {
        Response first = receive(BYTES, 1);
        receive(BYTES, 2);
        assertThat(first.bytes()).isEqualTo(filled(BYTES, 1));

        first.free().run();
        receive(BYTES + 1, 3);
        receive(BYTES, 4);

        assertThat(first.bytes()).isEqualTo(filled(BYTES, 3));
    }

    @Test
    void theHeadersOfAFullResponseDoNotDoubleItsBuffer() throws Exception {
        receive((4 << 20) + 1_000, 1).free().run();

        assertThat(buffers.idleBytes()).isLessThan(5 << 20);
    }

    @Test
    void noMemoryIsKeptForSmallOrHugeResponses() throws Exception {
        receive(ResponseBuffers.BYTES_MIN - 1, 1).free().run();
        receive(ResponseBuffers.BYTES_MAX + 1, 2).free().run();

        assertThat(buffers.idleBytes()).isZero();
    }

    @Test
    void theBuffersOfACatchUpGoWhileSmallerResponsesKeepComing() throws Exception {
        receive(SPARE_BYTES / 2, 1).free().run();

        for (int ms = 0; ms < 2 * ResponseBuffers.IDLE_MS; ms += 1_000) {
            receive(BYTES, 2).free().run();
            loop.advance(1_000);
        }
        assertThat(buffers.idleBytes()).isBetween((long) BYTES, 2L * BYTES);

        loop.advance(2 * ResponseBuffers.IDLE_MS);
        assertThat(buffers.idleBytes()).isZero();
        assertThat(loop.timerCount()).isZero();
    }

    @Test
    void idleBuffersMakeRoomForANewSize() throws Exception {
        receive(4 << 20, 1).free().run();

        receive(2 << 20, 2);

        assertThat(buffers.idleBytes()).isLessThanOrEqualTo(SPARE_BYTES);
    }
}
