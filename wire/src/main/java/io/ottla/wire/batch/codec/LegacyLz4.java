package io.ottla.wire.batch.codec;

import java.nio.ByteBuffer;
import java.util.function.UnaryOperator;
import net.jpountz.xxhash.XXHashFactory;

/** Corrects LZ4 frames in messages of format v0. Kafka computed their header checksum over the wrong bytes (KIP-57). */
public final class LegacyLz4 implements UnaryOperator<ByteBuffer> {
    private static final int FLAGS_AT = 4;
    private static final int HAS_CONTENT_SIZE = 0x08;
    private static final int SHORT_DESCRIPTOR_SIZE = 2;

    /** Returns a copy of {@code frame} with the checksum that the LZ4 format demands. */
    @Override
    public ByteBuffer apply(ByteBuffer frame) {
        byte[] copy = new byte[frame.remaining()];
        frame.get(frame.position(), copy);
        // A shorter frame has no message, and fails when it is unpacked.
        if (copy.length > FLAGS_AT + SHORT_DESCRIPTOR_SIZE + Long.BYTES) {
            int size = SHORT_DESCRIPTOR_SIZE + ((copy[FLAGS_AT] & HAS_CONTENT_SIZE) == 0 ? 0 : Long.BYTES);
            int hash = XXHashFactory.safeInstance().hash32().hash(copy, FLAGS_AT, size, 0);
            copy[FLAGS_AT + size] = (byte) (hash >> Byte.SIZE);
        }
        return ByteBuffer.wrap(copy);
    }
}
