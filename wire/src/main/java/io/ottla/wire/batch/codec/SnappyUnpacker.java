package io.ottla.wire.batch.codec;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.xerial.snappy.Snappy;
import org.xerial.snappy.SnappyError;

/** Unpacks a single block of snappy, or snappy-java's header and then blocks that each follow their packed size. */
final class SnappyUnpacker implements Codec.Unpacker {
    private static final long MAGIC = 0x82_53_4E_41_50_50_59_00L;
    /** The version of the framing, and the oldest version that can read it. */
    private static final long VERSIONS = 0x00000001_00000001L;

    private static final int HEADER_SIZE = 16;

    @Override
    public int unpack(ByteBuffer packed, ByteBuffer target) throws IOException {
        int end = packed.limit();
        int room = target.limit();
        if (end < HEADER_SIZE || packed.getLong(0) != MAGIC) {
            return unpackBlock(packed, target);
        }
        if (packed.getLong(Long.BYTES) != VERSIONS) {
            return DECLINED;
        }
        int size = 0;
        for (int at = HEADER_SIZE; at < end; ) {
            int length = packed.limit(end).position(at).getInt();
            if (length <= 0 || length > packed.remaining()) {
                return DECLINED;
            }
            at = packed.position() + length;
            int count = unpackBlock(packed.limit(at), target.limit(room).position(size));
            if (count == DECLINED) {
                return DECLINED;
            }
            size += count;
        }
        return size;
    }

    private static int unpackBlock(ByteBuffer block, ByteBuffer target) throws IOException {
        try {
            // Older versions of the library write as many bytes as the block states, whatever room the target has.
            int size = Snappy.uncompressedLength(block);
            return size > 0 && size <= target.remaining() && Snappy.uncompress(block, target) == size ? size : DECLINED;
        } catch (SnappyError e) {
            return DECLINED;
        }
    }
}
