package io.ottla.broker.security.sasl;

import io.ottla.broker.net.ResponseBody;
import io.ottla.wire.io.EncodedMessage;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.IntFunction;

/** A SASL message without a response header, as clients of SaslHandshake version 0 expect it. */
final class BareMessage implements ResponseBody {
    private final byte[] message;

    BareMessage(byte[] message) {
        this.message = message;
    }

    @Override
    public int size() {
        return message.length;
    }

    @Override
    public int externalSize() {
        return 0;
    }

    @Override
    public EncodedMessage encode(IntFunction<ByteBuffer> allocator) {
        int size = Integer.BYTES + message.length;
        ByteBuffer frame = allocator.apply(size);
        int start = frame.position();
        frame.putInt(message.length).put(message);
        return new EncodedMessage(frame.limit(frame.position()).position(start), List.of(), size);
    }
}
