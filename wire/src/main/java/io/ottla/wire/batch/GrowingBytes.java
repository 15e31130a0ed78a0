package io.ottla.wire.batch;

import io.ottla.wire.io.Bytes;
import io.ottla.wire.io.Varint;
import java.io.OutputStream;
import java.nio.ByteBuffer;

/** An output stream into a buffer that grows as needed. For use by one thread. */
final class GrowingBytes extends OutputStream {
    private static final int VARINT_MAX = 5;
    private static final int VARLONG_MAX = 10;
    /** The size of the largest possible array, approximately. */
    private static final int LARGEST = Integer.MAX_VALUE - 16;

    private ByteBuffer bytes;

    GrowingBytes(int capacity) {
        this(Bytes.allocate(capacity));
    }

    GrowingBytes(ByteBuffer room) {
        this.bytes = room.clear();
    }

    int size() {
        return bytes.position();
    }

    /** The written bytes. They are not copied, so call this after the last write. */
    ByteBuffer view() {
        return bytes.slice(0, bytes.position());
    }

    /** Skips {@code count} bytes. The caller must fill them in through {@link #view}. */
    void reserve(int count) {
        ensureRoom(count);
        bytes.position(bytes.position() + count);
    }

    @Override
    public void write(int value) {
        ensureRoom(1);
        bytes.put((byte) value);
    }

    @Override
    public void write(byte[] source, int offset, int length) {
        ensureRoom(length);
        bytes.put(source, offset, length);
    }

    /** Adds the bytes between the buffer's position and limit, and leaves both unchanged. */
    void put(ByteBuffer source) {
        ensureRoom(source.remaining());
        bytes.put(source.duplicate());
    }

    void putVarint(int value) {
        ensureRoom(VARINT_MAX);
        Varint.write(bytes, value);
    }

    void putVarlong(long value) {
        ensureRoom(VARLONG_MAX);
        Varint.writeLong(bytes, value);
    }

    private void ensureRoom(int count) {
        if (count > bytes.remaining()) {
            int needed = Math.addExact(bytes.position(), count);
            long doubled = 2L * bytes.capacity();
            int capacity = (int) Math.min(Math.max(needed, doubled), Math.max(needed, LARGEST));
            bytes = Bytes.allocate(capacity).put(bytes.flip());
        }
    }
}
