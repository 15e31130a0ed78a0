package io.ottla.wire.batch.codec;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import net.jpountz.lz4.LZ4Exception;
import net.jpountz.lz4.LZ4Factory;
import net.jpountz.lz4.LZ4SafeDecompressor;
import net.jpountz.xxhash.XXHash32;
import net.jpountz.xxhash.XXHashFactory;

/**
 * Unpacks one LZ4 frame of independent blocks. Its numbers are little-endian.
 *
 * <pre>
 *   magic            int32
 *   flags            int8    bits 7-6 version 1, 5 independent blocks, 4 block checksums, 3 content size, 2 checksum
 *   block limit      int8    bits 6-4: 4 for 64 KiB, up to 7 for 4 MiB
 *   content size     int64   if flagged
 *   header checksum  int8    the second byte of the hash from the flags on
 *   blocks:          int32 size, whose top bit marks an uncompressed block; bytes; int32 checksum if flagged
 *   end mark         int32   0
 *   checksum         int32   of the content, if flagged
 * </pre>
 */
final class Lz4Unpacker implements Codec.Unpacker {
    private static final int FLAGS_AT = 4;
    private static final int BLOCK_LIMIT_AT = 5;
    private static final int CONTENT_SIZE_AT = 6;

    private static final int REQUIRED_FLAGS = 0x60;
    private static final int BLOCK_CHECKSUMS = 0x10;
    private static final int CONTENT_SIZE = 0x08;
    private static final int CONTENT_CHECKSUM = 0x04;

    private final LZ4SafeDecompressor blocks = LZ4Factory.fastestInstance().safeDecompressor();
    private final XXHash32 hash = XXHashFactory.fastestInstance().hash32();

    /**
     * False for an old library, which the application of an embedded broker may bring. For a match with the invalid
     * offset 0, its Java code leaves the bytes of an earlier batch in the target.
     */
    static boolean isSupported() {
        int literals = 8;
        // The literals, a match of four bytes with the offset 0, and the twelve literals that end a block.
        byte[] block = HexFormat.of().parseHex("80" + "00".repeat(literals) + "0000" + "c0" + "00".repeat(12));
        ByteBuffer target = ByteBuffer.allocate(64).putInt(literals, -1);
        try {
            LZ4Factory.fastestInstance()
                    .safeDecompressor()
                    .decompress(ByteBuffer.wrap(block), 0, block.length, target, 0, target.limit());
            return target.getInt(literals) == 0;
        } catch (LZ4Exception refused) {
            return true;
        }
    }

    @Override
    public int unpack(ByteBuffer packed, ByteBuffer target) {
        int flags = packed.get(FLAGS_AT);
        int blockLimit = packed.get(BLOCK_LIMIT_AT);
        boolean statesSize = (flags & CONTENT_SIZE) != 0;
        int checksumAt = CONTENT_SIZE_AT + (statesSize ? Long.BYTES : 0);
        if (packed.getInt(0) != Lz4Codec.FRAME_MAGIC
                || (flags & ~(BLOCK_CHECKSUMS | CONTENT_SIZE | CONTENT_CHECKSUM)) != REQUIRED_FLAGS
                || (blockLimit & ~0x30) != 0x40
                || packed.get(checksumAt) != (byte) (hash.hash(packed, FLAGS_AT, checksumAt - FLAGS_AT, 0) >> 8)) {
            return DECLINED;
        }
        int blockBytesMax = 1 << (8 + 2 * (blockLimit >> 4));
        int size = unpackBlocks(packed.position(checksumAt + 1), target, blockBytesMax, (flags & BLOCK_CHECKSUMS) != 0);
        boolean isSound = size > 0
                && (!statesSize || Long.reverseBytes(packed.getLong(CONTENT_SIZE_AT)) == size)
                && ((flags & CONTENT_CHECKSUM) == 0 || nextInt(packed) == hash.hash(target, 0, size, 0));
        return isSound ? size : DECLINED;
    }

    private int unpackBlocks(ByteBuffer packed, ByteBuffer target, int blockBytesMax, boolean hasChecksums) {
        int size = 0;
        for (int head = nextInt(packed); head != 0; head = nextInt(packed)) {
            int at = packed.position();
            int length = head & Integer.MAX_VALUE;
            if (length > Math.min(blockBytesMax, packed.remaining())) {
                return DECLINED;
            }
            packed.position(at + length);
            if (hasChecksums && nextInt(packed) != hash.hash(packed, at, length, 0)) {
                return DECLINED;
            }
            int count = length;
            if (head < 0) {
                target.put(size, packed, at, length);
            } else {
                int room = Math.min(blockBytesMax, target.limit() - size);
                count = blocks.decompress(packed, at, length, target, size, room);
            }
            if (count <= 0) {
                return DECLINED;
            }
            size += count;
        }
        return size;
    }

    private static int nextInt(ByteBuffer packed) {
        return Integer.reverseBytes(packed.getInt());
    }
}
