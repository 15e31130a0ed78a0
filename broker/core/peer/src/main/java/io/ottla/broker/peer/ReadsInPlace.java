package io.ottla.broker.peer;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.RecvByteBufAllocator;
import java.nio.ByteBuffer;
import java.util.function.Supplier;

/**
 * Lets a socket without TLS read a large response straight into the buffer that will hold it. Only the first read, which
 * tells the size, is copied. Used on the event loop only.
 */
final class ReadsInPlace implements RecvByteBufAllocator {
    private static final RecvByteBufAllocator FIRST_READS =
            new AdaptiveRecvByteBufAllocator(64, 2 << 10, 64 << 10).maxMessagesPerRead(16);

    private final Supplier<ByteBuffer> places;

    /** The place of the read under way; null if Netty's allocator has given the buffer. */
    private ByteBuffer place;

    /** @param places returns the place for the next bytes, or null */
    ReadsInPlace(Supplier<ByteBuffer> places) {
        this.places = places;
    }

    @Override
    @SuppressWarnings("deprecation") // Netty's interface returns this type
    public Handle newHandle() {
        return new DelegatingHandle(FIRST_READS.newHandle()) {
            @Override
            public ByteBuf allocate(ByteBufAllocator allocator) {
                place = places.get();
                return place == null
                        ? super.allocate(allocator)
                        : Unpooled.wrappedBuffer(place).clear();
            }
        };
    }

    /** Returns the bytes of the last read. */
    ByteBuffer contentOf(ByteBuf read) {
        ByteBuffer content = place == null ? read.nioBuffer() : place.limit(read.readableBytes());
        place = null;
        return content;
    }
}
