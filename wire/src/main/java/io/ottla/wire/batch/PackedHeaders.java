package io.ottla.wire.batch;

import io.ottla.wire.io.Varint;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.AbstractList;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;

/**
 * The headers of a record, decoded on each access to save memory. An empty header takes 2 bytes in the record, but
 * about 100 as an object. {@link RecordFrame} has checked the bytes. Immutable.
 */
final class PackedHeaders extends AbstractList<RecordHeader> {
    private final ByteBuffer bytes;
    private final int count;

    /** @param bytes start with the first header */
    PackedHeaders(ByteBuffer bytes, int count) {
        this.bytes = bytes;
        this.count = count;
    }

    @Override
    public int size() {
        return count;
    }

    /** Takes time in proportion to {@code index}. */
    @Override
    public RecordHeader get(int index) {
        if (index < 0 || index >= count) {
            throw new IndexOutOfBoundsException(index);
        }
        Iterator<RecordHeader> headers = iterator();
        for (int passed = 0; passed < index; passed++) {
            headers.next();
        }
        return headers.next();
    }

    @Override
    public Iterator<RecordHeader> iterator() {
        ByteBuffer in = bytes.duplicate();
        return new Iterator<>() {
            private int left = count;

            @Override
            public boolean hasNext() {
                return left > 0;
            }

            @Override
            public RecordHeader next() {
                if (left == 0) {
                    throw new NoSuchElementException();
                }
                left--;
                byte[] key = new byte[Varint.read(in)];
                in.get(key);
                return new RecordHeader(new String(key, StandardCharsets.UTF_8), value(in));
            }
        };
    }

    /** Passes on the name and then the value of each header, without decoding them. A value may be null. */
    void forEachPart(Consumer<ByteBuffer> action) {
        ByteBuffer in = bytes.duplicate();
        // A name is stored like a value.
        for (long part = 0; part < 2L * count; part++) {
            action.accept(value(in));
        }
    }

    /** The sum of {@code sizeOf} for the parts that {@link #forEachPart} passes on. */
    int sumOfParts(ToIntFunction<ByteBuffer> sizeOf) {
        ByteBuffer in = bytes.duplicate();
        int sum = 0;
        for (long part = 0; part < 2L * count; part++) {
            sum += sizeOf.applyAsInt(value(in));
        }
        return sum;
    }

    private static ByteBuffer value(ByteBuffer in) {
        int size = Varint.read(in);
        if (size < 0) {
            return null;
        }
        ByteBuffer value = in.slice(in.position(), size);
        in.position(in.position() + size);
        return value;
    }
}
