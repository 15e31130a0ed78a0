package io.ottla.broker.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/**
 * Tests when a large response reuses the memory of an earlier one. The first call of {@link ResponseFrames#free}
 * switches the reuse on, so most tests begin with this call.
 */
class ResponseMemoryTest {
    private static final int BYTES = 100_000;

    private final ResponseFrames frames = new ResponseFrames();

    /** Receives a response of {@code size} bytes. Each byte has the value {@code content}. */
    private ByteBuffer receive(int size, int content) throws Exception {
        byte[] body = new byte[size];
        Arrays.fill(body, (byte) content);
        ByteBuffer bytes =
                ByteBuffer.allocate(Integer.BYTES + size).putInt(size).put(body);
        ByteBuffer response = frames.next(bytes.flip(), Integer.MAX_VALUE);
        assertThat(response.remaining()).isEqualTo(size);
        assertHas(response, content);
        return response;
    }

    private static void assertHas(ByteBuffer response, int content) {
        byte[] expected = new byte[response.remaining()];
        Arrays.fill(expected, (byte) content);
        assertThat(response).isEqualTo(ByteBuffer.wrap(expected));
    }

    @Test
    void aResponseInUseKeepsItsMemory() throws Exception {
        ByteBuffer first = receive(BYTES, 1);
        frames.free();
        ByteBuffer second = receive(BYTES, 2);
        ByteBuffer third = receive(BYTES, 3);
        assertHas(first, 1);
        assertHas(second, 2);
        assertHas(third, 3);
    }

    @Test
    void aFreedResponseLeavesItsMemoryToTheNextLargeOne() throws Exception {
        frames.free();
        ByteBuffer first = receive(BYTES, 1);
        frames.free();
        receive(ResponseMemory.BYTES_MIN - 1, 2);
        assertHas(first, 1);
        receive(BYTES + 1, 3);
        assertHas(first, 3);
    }

    @Test
    void freeingASmallResponseLeavesTheLargeOneBeforeItAlone() throws Exception {
        frames.free();
        ByteBuffer first = receive(BYTES, 1);
        receive(100, 2);
        frames.free();
        receive(BYTES, 3);

        assertHas(first, 1);
    }

    @Test
    void aFollowerReusesItsMemoryUntilItHasCaughtUp() throws Exception {
        frames.free();
        ByteBuffer first = receive(10 << 20, 1);
        frames.free();
        receive(10 << 20, 2);
        assertThat(first.get(0)).isEqualTo((byte) 2);

        frames.free();
        for (int i = 0; i < ResponseMemory.SMALLER_RESPONSES_MAX; i++) {
            receive(100, 3);
        }
        receive(BYTES, 4);
        assertThat(first.get(0)).isEqualTo((byte) 2);
    }

    @Test
    void anEndedConnectionKeepsNoMemory() throws Exception {
        frames.free();
        ByteBuffer first = receive(BYTES, 1);
        frames.free();
        frames.end();
        receive(BYTES, 2);
        assertHas(first, 1);
    }

    @Test
    void aLargerResponseGetsMoreMemory() throws Exception {
        frames.free();
        ByteBuffer first = receive(BYTES, 1);
        frames.free();
        receive(2 * BYTES, 2);
        assertHas(first, 1);
        frames.free();
        receive(ResponseMemory.BYTES_MAX + 1, 3);
        assertHas(first, 1);
    }
}
