package io.ottla.wire.batch;

import io.ottla.wire.io.Varint;
import java.nio.ByteBuffer;

/**
 * Shows the parts of one record after the other, in place and without allocation. The caller must not change the
 * returned buffers, which it gets again for the next record. For use by one thread.
 */
public final class RecordView {
    private final RecordFrame frame;
    /** The buffer that the three others share their bytes with. It changes while a batch is unpacked. */
    private ByteBuffer source;

    private ByteBuffer key;
    private ByteBuffer value;
    private ByteBuffer header;

    RecordView(RecordFrame frame) {
        this.frame = frame;
    }

    /** Shows the record that the frame has just read. */
    RecordView moved() {
        if (source != frame.buffer()) {
            source = frame.buffer();
            key = source.duplicate();
            value = source.duplicate();
            header = source.duplicate();
        }
        return this;
    }

    /** The key, or null. */
    public ByteBuffer key() {
        return show(key, frame.keyAt(), frame.keySize());
    }

    /** The value, or null. */
    public ByteBuffer value() {
        return show(value, frame.valueAt(), frame.valueSize());
    }

    /** The value of the last header with this name, or null. It is valid until the next call. */
    public ByteBuffer header(byte[] name) {
        if (frame.headerCount() == 0) {
            return null;
        }
        int foundAt = 0;
        int foundSize = -1;
        header.clear().position(frame.headersAt());
        for (int i = 0; i < frame.headerCount(); i++) {
            int nameSize = Varint.read(header);
            boolean isWanted = nameSize == name.length && isNext(name);
            int size = Varint.read(header.position(header.position() + nameSize));
            if (isWanted) {
                foundAt = header.position();
                foundSize = size;
            }
            header.position(header.position() + Math.max(0, size));
        }
        return show(header, foundAt, foundSize);
    }

    private boolean isNext(byte[] name) {
        int at = header.position();
        for (int i = 0; i < name.length; i++) {
            if (header.get(at + i) != name[i]) {
                return false;
            }
        }
        return true;
    }

    private static ByteBuffer show(ByteBuffer part, int at, int size) {
        return size < 0 ? null : part.limit(at + size).position(at);
    }
}
