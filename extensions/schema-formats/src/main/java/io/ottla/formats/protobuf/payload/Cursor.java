package io.ottla.formats.protobuf.payload;

import com.google.protobuf.WireFormat;
import io.ottla.registry.format.Limits;
import io.ottla.registry.format.UndecodableException;
import java.nio.ByteBuffer;

/** A place in the bytes of a message. It leaves the buffer's position and byte order alone. */
final class Cursor {
    private static final long HIGH_BITS = 0x8080_8080_8080_8080L;

    private final ByteBuffer bytes;
    private int position;
    private int end;

    Cursor(ByteBuffer bytes, int position, int end) {
        this.bytes = bytes;
        this.position = position;
        this.end = end;
    }

    static int numberOf(int tag) {
        return tag >>> 3;
    }

    static int wireTypeOf(int tag) {
        return tag & 7;
    }

    static void checkDepth(int depth) throws UndecodableException {
        if (depth > Limits.NESTING_MAX) {
            throw new UndecodableException("it has more than " + Limits.NESTING_MAX + " levels");
        }
    }

    int position() {
        return position;
    }

    boolean isAtEnd() {
        return position >= end;
    }

    Cell rest() {
        return new Cell(bytes, WireFormat.WIRETYPE_LENGTH_DELIMITED, 0, position, end);
    }

    long varint() throws UndecodableException {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            if (isAtEnd()) {
                throw cutOff();
            }
            byte next = bytes.get(position++);
            value |= (long) (next & 0x7f) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw new UndecodableException("it has a varint of more than 10 bytes");
    }

    int tag() throws UndecodableException {
        long tag = varint();
        if (tag >>> Integer.SIZE != 0 || numberOf((int) tag) == 0) {
            throw new UndecodableException("it has a field with the number " + (tag >>> 3));
        }
        return (int) tag;
    }

    /** Reads a length, and makes it the end. Returns the former end, for {@link #leave}. */
    int enter() throws UndecodableException {
        int length = length();
        int outerEnd = end;
        end = position + length;
        return outerEnd;
    }

    void leave(int outerEnd) {
        end = outerEnd;
    }

    /** @param depth the level of the message that has this field */
    void skip(int number, int wireType, int depth) throws UndecodableException {
        switch (wireType) {
            case WireFormat.WIRETYPE_VARINT -> varint();
            case WireFormat.WIRETYPE_FIXED64 -> advance(Long.BYTES);
            case WireFormat.WIRETYPE_FIXED32 -> advance(Integer.BYTES);
            case WireFormat.WIRETYPE_LENGTH_DELIMITED -> advance(length());
            case WireFormat.WIRETYPE_START_GROUP -> skipGroup(number, depth + 1);
            case WireFormat.WIRETYPE_END_GROUP ->
                throw new UndecodableException("it ends the group " + number + ", which is not open");
            default -> throw new UndecodableException("its field " + number + " has the unknown wire type " + wireType);
        }
    }

    /** Returns the end of the group's fields. */
    private int skipGroup(int number, int depth) throws UndecodableException {
        checkDepth(depth);
        while (true) {
            int fieldsEnd = position;
            int tag = tag();
            if (numberOf(tag) == number && wireTypeOf(tag) == WireFormat.WIRETYPE_END_GROUP) {
                return fieldsEnd;
            }
            skip(numberOf(tag), wireTypeOf(tag), depth);
        }
    }

    /** Reads one value of bytes that were checked. */
    Cell cell(int number, int wireType) throws UndecodableException {
        if (wireType == WireFormat.WIRETYPE_VARINT) {
            return new Cell(bytes, wireType, varint(), 0, 0);
        }
        int start = position;
        if (wireType == WireFormat.WIRETYPE_START_GROUP) {
            return new Cell(bytes, wireType, 0, start, skipGroup(number, 0));
        }
        if (wireType == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
            int length = length();
            advance(length);
            return new Cell(bytes, wireType, 0, position - length, position);
        }
        skip(number, wireType, 0);
        long bits = 0;
        for (int index = position - 1; index >= start; index--) {
            bits = (bits << Byte.SIZE) | Byte.toUnsignedInt(bytes.get(index));
        }
        return new Cell(bytes, wireType, bits, 0, 0);
    }

    /** Reads up to the end, and tells if that is UTF-8. */
    boolean readUtf8() {
        while (position < end) {
            if (end - position >= Long.BYTES && (bytes.getLong(position) & HIGH_BITS) == 0) {
                position += Long.BYTES;
            } else if (bytes.get(position) >= 0) {
                position++;
            } else if (!readSequence()) {
                return false;
            }
        }
        return true;
    }

    /** Reads a character of two to four bytes. It must be in its shortest form, and no surrogate. */
    private boolean readSequence() {
        int lead = Byte.toUnsignedInt(bytes.get(position++));
        int following = lead >= 0xf0 ? 3 : lead >= 0xe0 ? 2 : 1;
        if (lead < 0xc2 || lead > 0xf4 || end - position < following) {
            return false;
        }
        int code = lead & (0x3f >> following);
        for (int count = 0; count < following; count++) {
            int next = bytes.get(position++);
            if ((next & 0xc0) != 0x80) {
                return false;
            }
            code = (code << 6) | (next & 0x3f);
        }
        return following == 3
                ? Character.isSupplementaryCodePoint(code)
                : following == 1 || (code >= 0x800 && !Character.isSurrogate((char) code));
    }

    private int length() throws UndecodableException {
        long length = varint();
        if (length < 0 || length > end - position) {
            throw cutOff();
        }
        return (int) length;
    }

    private void advance(int count) throws UndecodableException {
        if (count > end - position) {
            throw cutOff();
        }
        position += count;
    }

    private static UndecodableException cutOff() {
        return new UndecodableException("it ends within a field");
    }
}
