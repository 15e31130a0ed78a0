package io.ottla.broker.net.frame;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.CompositeByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.util.UncheckedBooleanSupplier;

/**
 * Reads one connection and passes whole frames to a {@link FrameSink}, with as few copies and system calls as possible.
 * Owned by the connection's I/O loop.
 *
 * <p>Netty asks this class for the buffer to read the socket into:
 *
 * <ul>
 *   <li>Inside a frame: the frame's own buffer. Nothing is copied. The buffer of a large frame usually has four more
 *       bytes, so that the same read can bring the size of the next frame.
 *   <li>Between frames: the loop's scratch buffer. One read can bring many small frames. Each frame is then copied into
 *       a buffer of its own.
 *   <li>After a large frame: only {@link #PEEK_BYTES} of the scratch buffer. This is enough to see the size of the next
 *       frame. If the next frame is large, too, hardly any of its bytes are copied.
 * </ul>
 *
 * <p>When the sink wants no more frames, or there is no memory for one, the unread bytes are kept until {@link #resume}. The
 * sink turns off the channel's reading meanwhile.
 *
 * <p>Bytes from another handler, such as decrypted ones, are always copied into the buffers of their frames.
 */
public final class FrameReader extends ChannelInboundHandlerAdapter implements RecvByteBufAllocator {
    public static final int PEEK_BYTES = 256;

    /** After this many reads, the other connections of the loop get their turn. */
    private static final int READS_IN_A_ROW_MAX = 16;

    private final FrameSink sink;
    private ByteBuf scratch;
    private final FrameAssembler assembler;
    private ByteBuf kept;
    private boolean lastFrameWasLarge;
    private boolean readingBody;
    private boolean stopped;

    public FrameReader(
            FrameSink sink, FrameMemory memory, ByteBufAllocator allocator, ByteBuf scratch, int maxFrameBytes) {
        this.sink = sink;
        this.scratch = scratch;
        this.assembler = new FrameAssembler(allocator, maxFrameBytes, memory);
    }

    /** Changes to the scratch buffer of another loop, between two reads. */
    public void useScratch(ByteBuf next) {
        scratch = next;
    }

    /** Sets the limit on the size of the frames that begin from now on. */
    public void limitFrames(FrameLimit limit) {
        assembler.limitFrames(limit);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (kept != null) {
            keepBehind(context, bytes);
            return;
        }
        try {
            // The bytes of a body are already in the buffer of their frame.
            consume(readingBody ? Unpooled.EMPTY_BUFFER : bytes);
        } finally {
            bytes.release();
        }
    }

    /** Adds bytes to {@link #kept}. With TLS, one read of the socket may bring several decrypted buffers. */
    private void keepBehind(ChannelHandlerContext context, ByteBuf bytes) {
        CompositeByteBuf all = kept instanceof CompositeByteBuf earlier
                ? earlier
                : context.alloc().compositeBuffer(Integer.MAX_VALUE).addComponent(true, kept);
        kept = all.addComponent(true, bytes);
    }

    /** Processes the bytes that were kept, if any. Returns whether the socket may be read again. */
    public boolean resume() {
        assembler.forgetChecks();
        ByteBuf bytes = kept;
        kept = null;
        if (bytes != null) {
            try {
                consume(bytes);
            } finally {
                bytes.release();
            }
        }
        return kept == null && !stopped;
    }

    /** True if a frame is incomplete and has begun to take memory. */
    public boolean isMidFrame() {
        return assembler.isMidFrame();
    }

    /** The size of a large frame that makes too little progress; 0 when there is none. Called at regular intervals. */
    public int checkForStalledFrame() {
        return assembler.checkForStalledFrame();
    }

    /** Reads no more, and drops an unfinished frame. */
    public void stop() {
        stopped = true;
        assembler.discard();
    }

    /** Stops, and drops the bytes that were kept. */
    public void discard() {
        stop();
        if (kept != null) {
            kept.release();
            kept = null;
        }
    }

    private void consume(ByteBuf bytes) {
        try {
            while (!stopped && (bytes.isReadable() || assembler.knowsSize())) {
                if (!assembler.isMidFrame() && !sink.wantsFrames()) {
                    keep(bytes);
                    return;
                }
                switch (assembler.fill(bytes)) {
                    case WHOLE -> handOver();
                    case LACKS_MEMORY -> {
                        keep(bytes);
                        return;
                    }
                    case LACKS_BYTES -> {
                        return;
                    }
                }
            }
        } catch (BadFrameException e) {
            stopped = true;
            sink.badFrame(e.reason(), e.getMessage());
        }
    }

    /** Keeps the unread bytes. Other connections share the scratch buffer, so bytes in it are copied. */
    private void keep(ByteBuf bytes) {
        kept = bytes == scratch ? bytes.readBytes(bytes.readableBytes()) : bytes.retain();
    }

    private void handOver() {
        ByteBuf frame = assembler.take();
        lastFrameWasLarge = frame.readableBytes() >= FrameAssembler.LARGE_FRAME_BYTES;
        sink.frame(frame);
    }

    @Override
    public ExtendedHandle newHandle() {
        return new ReadHandle();
    }

    private ByteBuf readTarget() {
        ByteBuf body = assembler.unfinishedBody();
        readingBody = body != null;
        if (readingBody) {
            return body.retain();
        }
        int start = lastFrameWasLarge ? scratch.capacity() - PEEK_BYTES : 0;
        return scratch.setIndex(start, start).retain();
    }

    /** Tells Netty which buffer to read into, and whether to read again. */
    private final class ReadHandle implements ExtendedHandle {
        private ChannelConfig config;
        private int readsInARow;
        private int attemptedBytes;
        private int lastBytes;

        @Override
        public ByteBuf allocate(ByteBufAllocator unused) {
            return readTarget();
        }

        @Override
        public int guess() {
            return scratch.capacity();
        }

        @Override
        public void reset(ChannelConfig channelConfig) {
            config = channelConfig;
            readsInARow = 0;
        }

        @Override
        public void incMessagesRead(int count) {
            readsInARow += count;
        }

        @Override
        public void lastBytesRead(int bytes) {
            lastBytes = bytes;
        }

        @Override
        public int lastBytesRead() {
            return lastBytes;
        }

        @Override
        public void attemptedBytesRead(int bytes) {
            attemptedBytes = bytes;
        }

        @Override
        public int attemptedBytesRead() {
            return attemptedBytes;
        }

        /** A read that filled its buffer may have left bytes in the socket. Any other read has emptied it. */
        @Override
        public boolean continueReading() {
            return config.isAutoRead() && lastBytes == attemptedBytes && readsInARow < READS_IN_A_ROW_MAX;
        }

        @Override
        public boolean continueReading(UncheckedBooleanSupplier maybeMoreData) {
            return config.isAutoRead() && maybeMoreData.get() && readsInARow < READS_IN_A_ROW_MAX;
        }

        @Override
        public void readComplete() {
            // There is nothing to do between two rounds of reads.
        }
    }
}
