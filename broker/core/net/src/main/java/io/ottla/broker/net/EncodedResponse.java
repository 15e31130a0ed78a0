package io.ottla.broker.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.ottla.broker.net.share.Claim;
import io.ottla.wire.io.EncodedMessage;
import java.nio.ByteBuffer;
import java.util.function.IntFunction;

/**
 * A large response that another thread has encoded, so that the I/O loop only has to send it. It holds its part of the
 * memory for such responses until it is sent or dropped.
 */
final class EncodedResponse implements Answer {
    private final Claim memory;
    private final int throttleTimeMs;
    private ByteBuf bytes;
    private EncodedMessage message;

    private EncodedResponse(Claim memory, int throttleTimeMs) {
        this.memory = memory;
        this.throttleTimeMs = throttleTimeMs;
    }

    /** @param send has no records in files */
    static EncodedResponse of(Answer.Send send, Claim memory, ByteBufAllocator allocator) {
        EncodedResponse response = new EncodedResponse(memory, send.throttleTimeMs());
        IntFunction<ByteBuffer> room = size -> {
            response.bytes = allocator.directBuffer(size, size).writerIndex(size);
            return response.bytes.nioBuffer(0, size);
        };
        try {
            response.message = send.body().encode(room);
        } catch (RuntimeException | OutOfMemoryError e) {
            response.release();
            throw e;
        }
        return response;
    }

    int throttleTimeMs() {
        return throttleTimeMs;
    }

    EncodedMessage message() {
        return message;
    }

    /** The bytes for a channel, which releases them. {@link #release} must be called as well. */
    ByteBuf retainedBytes() {
        return bytes.retainedSlice(0, message.totalSize());
    }

    boolean keepsOthersWaiting() {
        return memory.keepsOthersWaiting();
    }

    void release() {
        if (bytes != null) {
            bytes.release();
            bytes = null;
        }
        memory.close();
    }
}
