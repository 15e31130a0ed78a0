package io.ottla.broker.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.stream.ChunkedInput;
import io.netty.handler.stream.ChunkedWriteHandler;
import io.ottla.broker.net.tls.TlsEndpoint;

/**
 * Sends record data from segment files over an encrypted connection. Reads the next piece only when the socket has
 * taken earlier pieces. A slow client therefore costs the memory of a few pieces, not of a whole response. Used by the
 * connection's I/O loop.
 */
public final class SlicePieces extends ChunkedWriteHandler {
    /** A piece fills whole records of TLS. */
    static final int PIECE_BYTES = 8 * TlsEndpoint.RECORD_BYTES;

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) throws Exception {
        super.write(context, message instanceof SliceRegion region ? new Pieces(region) : message, promise);
    }

    private static final class Pieces implements ChunkedInput<ByteBuf> {
        private final SliceRegion region;
        private int position;
        private boolean isClosed;

        private Pieces(SliceRegion region) {
            this.region = region;
        }

        @Override
        public boolean isEndOfInput() {
            return position == region.count();
        }

        @Override
        public ByteBuf readChunk(ByteBufAllocator allocator) throws Exception {
            int count = (int) Math.min(PIECE_BYTES, region.count() - position);
            ByteBuf piece = allocator.directBuffer(count, count);
            try {
                region.slice().copyTo(piece.nioBuffer(0, count), position, count);
            } catch (Exception e) {
                piece.release();
                throw e;
            }
            position += count;
            return piece.writerIndex(count);
        }

        @Override
        @Deprecated
        public ByteBuf readChunk(ChannelHandlerContext context) throws Exception {
            ByteBufAllocator allocator = context.alloc();
            return readChunk(allocator);
        }

        @Override
        public long length() {
            return region.count();
        }

        @Override
        public long progress() {
            return position;
        }

        @Override
        public void close() {
            // Netty may close an input more than once.
            if (!isClosed) {
                isClosed = true;
                region.release();
            }
        }
    }
}
