package io.ottla.broker.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.ottla.broker.net.frame.BadFrameException;
import io.ottla.broker.net.frame.FrameAssembler;
import io.ottla.broker.net.frame.FrameAssembler.Progress;
import io.ottla.broker.net.frame.FrameMemory;
import org.junit.jupiter.api.Test;

/** Tests the buffer sizes for requests that arrive in several pieces. */
class FrameAssemblerTest {
    private static final int LARGE = FrameAssembler.LARGE_FRAME_BYTES;

    private final FrameAssembler assembler =
            new FrameAssembler(UnpooledByteBufAllocator.DEFAULT, Integer.MAX_VALUE, new Plenty());

    @Test
    void aLargeFrameIsReadTogetherWithTheSizeOfTheNextOne() throws BadFrameException {
        assertThat(assembler.fill(Unpooled.buffer().writeInt(LARGE))).isEqualTo(Progress.LACKS_BYTES);
        ByteBuf body = assembler.unfinishedBody();
        assertThat(body.writableBytes()).isEqualTo(LARGE + Integer.BYTES);
        body.writeZero(LARGE).writeInt(3);
        assertThat(assembler.fill(Unpooled.EMPTY_BUFFER)).isEqualTo(Progress.WHOLE);
        assertThat(assembler.take().readableBytes()).isEqualTo(LARGE);
        assertThat(assembler.knowsSize()).isTrue();
        assertThat(assembler.fill(Unpooled.buffer().writeZero(3))).isEqualTo(Progress.WHOLE);
        assertThat(assembler.take().readableBytes()).isEqualTo(3);
    }

    @Test
    void theLargestPossibleFrameHasNoRoomForTheNextSize() throws BadFrameException {
        assembler.fill(Unpooled.buffer().writeInt(Integer.MAX_VALUE));
        assertThat(assembler.unfinishedBody().maxCapacity()).isEqualTo(Integer.MAX_VALUE);
        assembler.discard();
    }

    /** Memory without a limit. */
    private static final class Plenty implements FrameMemory {
        @Override
        public boolean takeBeginning(int frameBytes) {
            return true;
        }

        @Override
        public boolean takeRest(int frameBytes) {
            return true;
        }

        @Override
        public void giveBack(int bytes) {
            // Nothing is counted.
        }
    }
}
