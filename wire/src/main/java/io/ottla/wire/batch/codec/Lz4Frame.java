package io.ottla.wire.batch.codec;

import java.nio.ByteBuffer;

/**
 * The layout of an LZ4 frame, whose numbers are little-endian. This class needs no library.
 *
 * <pre>
 *   magic            int32
 *   flags            int8    bits 7-6 version 1, 5 independent blocks, 4 block checksums, 3 content size, 2 checksum
 *   block limit      int8    bits 6-4: 4 for 64 KiB, up to 7 for 4 MiB
 *   content size     int64   if flagged; 0 stands for an unknown size
 *   header checksum  int8    the second byte of the hash from the flags on
 *   blocks:          int32 size, whose top bit marks an uncompressed block; bytes; int32 checksum if flagged
 *   end mark         int32   0
 *   checksum         int32   of the content, if flagged
 * </pre>
 *
 * <p>The format also has linked blocks, dictionaries and skippable frames. Java's consumer reads none of these.
 *
 * <p>The methods take a big-endian buffer whose frame begins at index 0.
 */
public final class Lz4Frame {
    static final int MAGIC = 0x04_22_4D_18;
    static final int FLAGS_AT = 4;

    static final int BLOCK_CHECKSUMS = 0x10;
    static final int CONTENT_SIZE = 0x08;
    static final int CONTENT_CHECKSUM = 0x04;

    private static final int REQUIRED_FLAGS = 0x60;
    private static final int BLOCK_LIMIT_AT = 5;
    private static final int CONTENT_SIZE_AT = 6;

    private Lz4Frame() {}

    /**
     * Tells, without decompressing, if Java's consumer knows the frame's descriptor, each block has content, and no bytes
     * follow the frame. A frame that fails this test needs a full check.
     */
    public static boolean isPlain(ByteBuffer frame) {
        if (!hasKnownDescriptor(frame)) {
            return false;
        }
        int checksumSize = has(frame, BLOCK_CHECKSUMS) ? Integer.BYTES : 0;
        long at = headerChecksumAt(frame) + 1L;
        while (at + Integer.BYTES <= frame.limit()) {
            int head = Integer.reverseBytes(frame.getInt((int) at));
            if (head == 0 || isEmptyBlock(head)) {
                int endSize = Integer.BYTES + (has(frame, CONTENT_CHECKSUM) ? Integer.BYTES : 0);
                return head == 0 && at + endSize == frame.limit();
            }
            at += (long) Integer.BYTES + (head & Integer.MAX_VALUE) + checksumSize;
        }
        return false;
    }

    /** Tells if the frame begins with a complete descriptor that Java's consumer knows. Ignores the header checksum. */
    static boolean hasKnownDescriptor(ByteBuffer frame) {
        return frame.limit() > CONTENT_SIZE_AT
                && frame.getInt(0) == MAGIC
                && (frame.get(FLAGS_AT) & ~(BLOCK_CHECKSUMS | CONTENT_SIZE | CONTENT_CHECKSUM)) == REQUIRED_FLAGS
                && (frame.get(BLOCK_LIMIT_AT) & ~0x30) == 0x40
                && frame.limit() > headerChecksumAt(frame);
    }

    /** A compressed block of one byte has no content, and neither has an uncompressed block of no bytes. */
    static boolean isEmptyBlock(int head) {
        return head == 1 || head == Integer.MIN_VALUE;
    }

    static boolean has(ByteBuffer frame, int flag) {
        return (frame.get(FLAGS_AT) & flag) != 0;
    }

    static int headerChecksumAt(ByteBuffer frame) {
        return CONTENT_SIZE_AT + (has(frame, CONTENT_SIZE) ? Long.BYTES : 0);
    }

    static int blockBytesMax(ByteBuffer frame) {
        return 1 << (8 + 2 * (frame.get(BLOCK_LIMIT_AT) >> 4));
    }

    static boolean statesOtherSize(ByteBuffer frame, long contentBytes) {
        long stated = has(frame, CONTENT_SIZE) ? Long.reverseBytes(frame.getLong(CONTENT_SIZE_AT)) : 0;
        return stated != 0 && stated != contentBytes;
    }
}
