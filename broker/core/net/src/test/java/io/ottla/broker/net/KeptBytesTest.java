package io.ottla.broker.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.UnpooledDirectByteBuf;
import io.ottla.broker.net.frame.FrameMemory;
import io.ottla.broker.net.frame.FrameReader;
import io.ottla.broker.net.frame.FrameSink;
import io.ottla.broker.refusal.Cause;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests a {@link FrameReader} while the broker has no memory for another request. The reader keeps the bytes that it
 * has read from the socket, and copies them only once.
 */
class KeptBytesTest {
    private final List<ByteBuf> made = new ArrayList<>();

    private final ByteBufAllocator allocator = new AbstractByteBufAllocator(true) {
        @Override
        protected ByteBuf newHeapBuffer(int initialCapacity, int maxCapacity) {
            throw new AssertionError("a heap buffer was requested, but sockets need direct buffers");
        }

        @Override
        protected ByteBuf newDirectBuffer(int initialCapacity, int maxCapacity) {
            made.add(new UnpooledDirectByteBuf(this, initialCapacity, maxCapacity));
            return made.getLast();
        }

        @Override
        public boolean isDirectBufferPooled() {
            return false;
        }
    };

    /**
     * A waiting connection checks every millisecond whether there is memory again. So a check must not copy the bytes.
     */
    @Test
    void checkingForRoomCopiesNothing() {
        ByteBuf scratch = allocator.directBuffer(1024, 1024);
        FrameReader reader = new FrameReader(new Refusing(), new Refusing(), allocator, scratch, 1024);
        reader.channelRead(null, scratch.retain().writeBytes(FrameClient.frame(new byte[100])));
        int madeBefore = made.size();

        assertThat(reader.resume()).isFalse();
        assertThat(reader.resume()).isFalse();

        assertThat(made).hasSize(madeBefore);
        reader.discard();
        scratch.release();
        assertThat(made).allSatisfy(buffer -> assertThat(buffer.refCnt()).isZero());
    }

    private static final class Refusing implements FrameSink, FrameMemory {
        @Override
        public boolean wantsFrames() {
            return false;
        }

        @Override
        public boolean takeBeginning(int frameBytes) {
            return false;
        }

        @Override
        public boolean takeRest(int frameBytes) {
            return false;
        }

        @Override
        public void giveBack(int bytes) {
            // Nothing was taken.
        }

        @Override
        public void frame(ByteBuf frame) {
            throw new AssertionError("a frame that was not wanted");
        }

        @Override
        public void badFrame(Cause cause, String why) {
            throw new AssertionError(why);
        }
    }
}
