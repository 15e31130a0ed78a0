package io.ottla.formats.avro;

import io.ottla.registry.format.UndecodableException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;

/** Reads Avro's binary encoding from one payload. A length is checked against the bytes left before it is used. */
final class Input {
    private static final long HIGH_BITS = 0x8080808080808080L;
    private static final int DECODED_CHARACTERS = 256;

    private final ByteBuffer bytes;
    private final int end;
    private int position;

    /** Null until the first string beyond ASCII. */
    private CharsetDecoder decoder;

    private CharBuffer decoded;

    Input(ByteBuffer payload) {
        bytes = payload.slice().order(ByteOrder.LITTLE_ENDIAN);
        end = bytes.limit();
    }

    int position() {
        return position;
    }

    int remaining() {
        return end - position;
    }

    boolean readBoolean() throws UndecodableException {
        byte value = bytes.get(skip(1));
        if (value != 0 && value != 1) {
            throw new UndecodableException("a boolean has the value " + Byte.toUnsignedInt(value));
        }
        return value == 1;
    }

    int readInt() throws UndecodableException {
        return (int) readZigzag(Integer.SIZE);
    }

    long readLong() throws UndecodableException {
        return readZigzag(Long.SIZE);
    }

    private long readZigzag(int bits) throws UndecodableException {
        long value = 0;
        for (int shift = 0; ; shift += 7) {
            int next = Byte.toUnsignedInt(bytes.get(skip(1)));
            if (bits - shift < 7 && next >>> (bits - shift) != 0) {
                throw new UndecodableException("a number has more than " + bits + " bits");
            }
            value |= (long) (next & 0x7f) << shift;
            if (next < 0x80) {
                return (value >>> 1) ^ -(value & 1);
            }
        }
    }

    float readFloat() throws UndecodableException {
        return bytes.getFloat(skip(Float.BYTES));
    }

    double readDouble() throws UndecodableException {
        return bytes.getDouble(skip(Double.BYTES));
    }

    /** Reads the length of a string or of bytes. */
    int readLength() throws UndecodableException {
        long length = readLong();
        if (length < 0 || length > remaining()) {
            throw new UndecodableException("a length is " + length + ", with " + remaining() + " bytes left");
        }
        return (int) length;
    }

    byte[] readBytes(int length) throws UndecodableException {
        int start = skip(length);
        byte[] copy = new byte[length];
        bytes.get(start, copy);
        return copy;
    }

    /** Returns the position of the first skipped byte. */
    int skip(int length) throws UndecodableException {
        if (length > end - position) {
            throw new UndecodableException("the bytes end too early");
        }
        position += length;
        return position - length;
    }

    /** Skips a string, which must be UTF-8. */
    void skipString() throws UndecodableException {
        int index = skip(readLength());
        while (position - index >= Long.BYTES && (bytes.getLong(index) & HIGH_BITS) == 0) {
            index += Long.BYTES;
        }
        while (index < position && bytes.get(index) >= 0) {
            index++;
        }
        if (index < position && !isUtf8(bytes.slice(index, position - index))) {
            throw new UndecodableException("a string is not UTF-8");
        }
    }

    private boolean isUtf8(ByteBuffer text) {
        if (decoder == null) {
            decoder = StandardCharsets.UTF_8.newDecoder();
            decoded = CharBuffer.allocate(DECODED_CHARACTERS);
        }
        decoder.reset();
        CoderResult result;
        do {
            result = decoder.decode(text, decoded.clear(), true);
        } while (result.isOverflow());
        return !result.isError();
    }
}
