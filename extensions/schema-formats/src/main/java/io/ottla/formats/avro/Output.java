package io.ottla.formats.avro;

import io.ottla.registry.format.Limits;
import io.ottla.registry.format.TooLargeException;
import java.util.Arrays;

/** Writes Avro's binary encoding of one payload. What was written last can be taken back. */
final class Output {
    private byte[] bytes = new byte[64];
    private int size;

    int size() {
        return size;
    }

    void cutTo(int earlierSize) {
        size = earlierSize;
    }

    byte[] toBytes() {
        return Arrays.copyOf(bytes, size);
    }

    void writeLong(long value) {
        long rest = (value << 1) ^ (value >> 63);
        for (; (rest >>> 7) != 0; rest >>>= 7) {
            writeLittleEndian(rest | 0x80, 1);
        }
        writeLittleEndian(rest, 1);
    }

    void writeLittleEndian(long bits, int length) {
        makeRoom(length);
        for (int index = 0; index < length; index++) {
            bytes[size++] = (byte) (bits >> (Byte.SIZE * index));
        }
    }

    void writeWithLength(byte[] value) {
        writeLong(value.length);
        write(value);
    }

    void write(byte[] value) {
        makeRoom(value.length);
        System.arraycopy(value, 0, bytes, size, value.length);
        size += value.length;
    }

    private void makeRoom(int length) {
        if (length > Limits.ENCODED_BYTES_MAX - size) {
            throw new TooLargeException("it takes more than " + Limits.ENCODED_BYTES_MAX + " bytes");
        }
        if (size + length > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.clamp(2L * size, size + length, Limits.ENCODED_BYTES_MAX));
        }
    }
}
