package io.ottla.broker.coordinator.group.hash;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Computes a hash of a consumer group's topics. A new hash shows that a topic has changed. The caller puts in the
 * topics' fields, such as their names and partition counts. The bytes to hash have the same form as in Kafka. Numbers
 * are little-endian. Texts are in UTF-16, with their length at the end. Each hash needs a new instance.
 */
public final class HashInput {
    private ByteBuffer bytes = ByteBuffer.allocate(256).order(ByteOrder.LITTLE_ENDIAN);

    public HashInput putByte(byte value) {
        room(Byte.BYTES).put(value);
        return this;
    }

    public HashInput putInt(int value) {
        room(Integer.BYTES).putInt(value);
        return this;
    }

    public HashInput putLong(long value) {
        room(Long.BYTES).putLong(value);
        return this;
    }

    public HashInput putText(String text) {
        ByteBuffer room = room(text.length() * Character.BYTES);
        for (int i = 0; i < text.length(); i++) {
            room.putChar(text.charAt(i));
        }
        return putInt(text.length());
    }

    private ByteBuffer room(int length) {
        if (bytes.remaining() < length) {
            int capacity = Math.max(bytes.capacity() * 2, bytes.position() + length);
            ByteBuffer larger = ByteBuffer.allocate(capacity).order(ByteOrder.LITTLE_ENDIAN);
            bytes = larger.put(bytes.flip());
        }
        return bytes;
    }

    public long hash() {
        return Xxh3.hash(Arrays.copyOf(bytes.array(), bytes.position()));
    }
}
