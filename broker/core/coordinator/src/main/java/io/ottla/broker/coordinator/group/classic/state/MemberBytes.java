package io.ottla.broker.coordinator.group.classic.state;

import java.nio.ByteBuffer;

/** Copies the byte fields that a group keeps. The buffer of a request is reused as soon as the request is answered. */
public final class MemberBytes {
    public static final ByteBuffer EMPTY = ByteBuffer.allocate(0).asReadOnlyBuffer();

    private MemberBytes() {}

    public static ByteBuffer copyOf(ByteBuffer source) {
        if (source == null || !source.hasRemaining()) {
            return EMPTY;
        }
        ByteBuffer copy = ByteBuffer.allocate(source.remaining());
        copy.put(0, source, source.position(), source.remaining());
        return copy.asReadOnlyBuffer();
    }
}
