package io.ottla.tools.decode;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** Collects output as bytes. A record's bytes are not turned into a string, which would cost more than reading them. */
public final class ByteText extends OutputStream {
    private byte[] bytes = new byte[1 << 10];
    private int size;

    public int size() {
        return size;
    }

    public ByteText add(char ascii) {
        reserve(1);
        bytes[size++] = (byte) ascii;
        return this;
    }

    public ByteText add(String text) {
        return add(text.getBytes(UTF_8));
    }

    public ByteText add(byte[] more) {
        write(more, 0, more.length);
        return this;
    }

    @Override
    public void write(int next) {
        add((char) next);
    }

    @Override
    public void write(byte[] more, int offset, int length) {
        reserve(length);
        System.arraycopy(more, offset, bytes, size, length);
        size += length;
    }

    private void reserve(int more) {
        if (more > bytes.length - size) {
            bytes = Arrays.copyOf(bytes, Math.max(size + more, bytes.length + bytes.length / 2));
        }
    }

    /** Returns the bytes, and empties this text. The buffer is valid until more is added. */
    public ByteBuffer drainBytes() {
        ByteBuffer drained = ByteBuffer.wrap(bytes, 0, size);
        size = 0;
        return drained;
    }

    /** Returns the bytes as UTF-8, and empties this text. */
    public String drain() {
        String text = new String(bytes, 0, size, UTF_8);
        size = 0;
        return text;
    }

    public static boolean isUtf8(byte[] bytes) {
        for (byte each : bytes) {
            if (each < 0) {
                // Malformed bytes become U+FFFD, which has other bytes.
                return Arrays.equals(bytes, new String(bytes, UTF_8).getBytes(UTF_8));
            }
        }
        return true;
    }
}
